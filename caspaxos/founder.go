package caspaxos

import "paxon/process"

// A founder is a process of the first configuration, and votes without a copy of the registers. A process
// joins if Parts.Initial does not name it. An operator may give a founder such settings later, so that it
// gets no vote if it ever starts on an empty storage. Until the members change, the settings then cannot
// tell a founder from a newcomer. So the storage decides, by one of three traces:
//
//   - The record of RecordFounding, or a Standing, has a first configuration that names the process.
//   - The storage has a copy. A process gets one in the first epoch only by voting: no learner exists yet.
//   - The storage has the floor of a collection, which an acceptor stores before it removes a copy.
//
// The rule is safe because a process that joins cannot make its first trace. It records no founding, takes
// over no other configuration of its own epoch, and refuses each request that would store a copy or a floor.
// So a storage with a trace has been a voter's before, and still has all that it has promised. An emptied
// storage that has only ever joined has no trace, however often it restarts. It stays without a vote in the
// first epoch, and vote.go refuses it a later one.
//
// A trace does not prove that no other storage has voted under the same name. An emptied storage gets one if
// it runs with the settings of a founder, or joins under a build that lets every process vote. Only the host
// can refuse that storage.

// The keys of Parts.Standings. The standing has the greater one, so it prevails where the last record counts.
//
// A host that restores a backup may put a record with only Floor and Least at foundingKey, so that new keys
// begin above its versions. Processes need not agree on these floors, because higher ones are always safe.
// A proposer takes over the floor of an acceptor that refuses it.
const (
	foundingKey = 0
	standingKey = 1
)

// firstEpoch is the epoch of Parts.Initial.
const firstEpoch = 1

// RecordFounding stores that this storage is a founder's, if the first configuration is in force here and
// names this process. The process then votes and proposes also after a start whose Initial lacks it.
//
// A host calls it once all founders have accepted the storage, so that a refused storage gets no record.
func (p *CASPaxos) RecordFounding() {
	c := p.standing.Configuration
	if p.recorded || p.parts.Standings == nil || c.Epoch != firstEpoch || !has(c.Members(), p.self) {
		return
	}
	p.recorded = true
	founding := Standing{Configuration: c, Floor: p.standing.Floor, Least: p.standing.Least}
	p.parts.Standings.Put(foundingKey, founding, nil)
}

// IsVote reports whether a record that a process puts into its Store depends on the quorums: a promise, a
// value, or its part in a collection or a change of members. A host must not change Initial after the first.
func IsVote(space process.Space, key uint64) bool {
	return space == cellSpace || space == standingSpace && key == standingKey
}

// HasVoted reports whether this process holds a copy, or has taken part in a collection of copies.
func (p *CASPaxos) HasVoted() bool {
	return p.table.copies > 0 || p.standing.Least > 0 || p.standing.Age > 0
}

// Outside reports whether this process still waits to be added: it knows only the first configuration, and
// has no part in it. Its peers must not count on it for a quorum, even if they take it for a founder.
func (p *CASPaxos) Outside() bool {
	c := &p.standing.Configuration
	return c.Epoch == firstEpoch && !has(c.Proposers, p.self) && !p.votes()
}

// retrieveStanding reads the standing. The record of the founding counts only for a process that joins, so
// that a founder can correct its Initial until it votes: see IsVote.
func (p *CASPaxos) retrieveStanding() {
	joins := !has(p.parts.Initial.Members(), p.self)
	p.parts.Standings.Stored(func(key uint64, s Standing) bool {
		floor, least := max(p.standing.Floor, s.Floor), max(p.standing.Least, s.Least)
		if key == standingKey || joins && s.Configuration.Epoch != 0 {
			p.standing = s
		}
		p.standing.Floor, p.standing.Least = floor, least
		return true
	})
	if joins && p.standing.Configuration.Epoch == firstEpoch {
		// The first edit begins at Initial. The one of the settings lacks acceptors, and has other quorums.
		p.parts.Initial = p.standing.Configuration
	}
}

// votesUnnamed reports whether this process has voted in the first epoch, which still lasts, although its
// configuration does not name it. It goes on voting. It cannot propose, because it does not know the quorums.
func (p *CASPaxos) votesUnnamed() bool {
	c := &p.standing.Configuration
	if c.Epoch != firstEpoch || has(c.Proposers, p.self) {
		return false
	}
	return p.table.copies > 0 || p.standing.Least > 0
}

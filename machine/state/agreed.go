package state

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Agreed is the version, the time and the term. It follows from the history alone.
//
// An earlier build reads each entry with a Kind as the command of an expired session. This build does the
// same until the first rise. So both have the same state and the same heads for as long as they may meet.
type Agreed struct {
	// Since is the instance after the first rise. Before that rise, all fields are zero.
	Since   register.Instance
	Version uint32
	Time    uint64 // In nanoseconds since 1970, and 0 before the first stamp.
	Term    Term
}

// Term is the right of one incarnation to send fenced commands.
type Term struct {
	Number      uint64     // It counts the claims that have succeeded, from the Floor on.
	Holder      process.ID // 0 before the first claim of a cluster.
	Incarnation process.Incarnation
}

// HeldBy reports whether an incarnation has claimed the term.
func (t Term) HeldBy(p process.ID, i process.Incarnation) bool {
	return t.Holder == p && t.Incarnation == i
}

// Now is the agreed time in UTC, or the zero time before the first stamp.
func (a Agreed) Now() time.Time {
	if a.Time == 0 {
		return time.Time{}
	}
	return time.Unix(0, int64(a.Time)).UTC()
}

// atLeast puts the first version of a cluster in force, unless that is 0 or a later one is in force.
func (a Agreed) atLeast(firstVersion uint32) Agreed {
	if firstVersion > 0 {
		a.Since, a.Version = 1, max(a.Version, firstVersion)
	}
	return a
}

// Votes has the highest value that each process has asked for, if the variant has liars. A value counts once
// Config.Askers processes have reached it. So liars alone raise neither the version nor the time.
type Votes struct {
	Versions []Vote // Each value is a version plus 1.
	Times    []Vote
}

// Vote is the value of one process.
type Vote struct {
	Process process.ID
	Value   uint64
}

func (v Votes) clone() Votes { return Votes{slices.Clone(v.Versions), slices.Clone(v.Times)} }

// TooOldError says that the cluster has gone on to a version of the machine that this build lacks.
type TooOldError struct {
	Version uint32 // The highest that this build knows.
	InForce uint32
	At      tob.Position // InForce holds for all commands after this position.
}

func (e *TooOldError) Error() string {
	return fmt.Sprintf("machine: this build has version %d of the machine, but version %d is in force "+
		"after the command %v: start this process on the same directory with a build that has version %d "+
		"or later", e.Version, e.InForce, e.At, e.InForce)
}

// knows returns a *TooOldError if the machine cannot go on from a position.
func (a *Applier) knows(agreed Agreed, at tob.Position) error {
	if agreed.Version > a.config.Version {
		return &TooOldError{a.config.Version, agreed.Version, at}
	}
	return nil
}

// obey executes an entry with a Kind. It reports whether that is a command for the machine.
func (b *Batch) obey() bool {
	a, status := b.applier, Fenced
	kind, number := Kind(b.parcel.ticket.Nonce), b.parcel.ticket.Sequence-1
	b.parcel.ticket = Ticket{}
	switch term := a.agreed.Term; {
	case b.sender >= process.FirstClientKey:
	case kind == KindDigest:
		b.digest, status = true, Applied
	case kind == KindRise:
		a.rise(b.sender, uint32(number))
		status = Applied
	case kind == KindFloor && a.floor.Open:
		a.proposeFloor(b.sender, number)
	case a.agreed.Since == 0:
	case kind == KindStamp:
		b.stamp = number & (1<<63 - 1)
		a.agreed.Time = max(a.agreed.Time, a.vote(&a.votes.Times, b.sender, b.stamp))
		b.time = a.agreed.Now()
	case kind == KindRewind && number == a.agreed.Time && b.stamp > 0 && a.config.Askers == 0:
		a.agreed.Time, status = b.stamp, Applied
		b.time = a.agreed.Now()
		a.sum++ // A build that skips the entry now differs from the others, and stops.
	case kind == KindClaim && number == term.Number && !a.floor.Open:
		a.agreed.Term, status = Term{max(number, a.floor.Number) + 1, b.sender, b.incarnation}, Applied
	case kind == KindFenced && term == Term{number, b.sender, b.incarnation}:
		b.term = number
		return true
	}
	if kind == KindStamp {
		a.sums = append(a.sums, uint32(a.sum))
	} else {
		b.end(status, nil, a.last)
	}
	return false
}

// rise counts the request for a version.
func (a *Applier) rise(from process.ID, version uint32) {
	first := a.agreed.Since == 0
	if first && a.cuts.last == a.Next() {
		return // See forgetVotes.
	}
	reached := a.vote(&a.votes.Versions, from, uint64(version)+1)
	if reached == 0 {
		return
	}
	if a.agreed.Version = max(a.agreed.Version, uint32(reached-1)); first {
		a.agreed.Since = a.Next()
		a.sum++ // An earlier build that has missed the rise now differs from the others, and stops.
	}
}

// forgetVotes is called at a cut. Before the first rise, its image must equal that of an earlier build.
func (a *Applier) forgetVotes() {
	if a.agreed.Since == 0 {
		a.votes = Votes{}
	}
}

// vote notes the value of a process, and returns the highest one that counts.
func (a *Applier) vote(votes *[]Vote, from process.ID, value uint64) uint64 {
	if a.config.Askers <= 1 {
		return value
	}
	if !slices.ContainsFunc(*votes, func(v Vote) bool { return v.Process == from }) {
		*votes = append(*votes, Vote{Process: from})
	}
	values := make([]uint64, 0, 16)
	for i := range *votes {
		v := &(*votes)[i]
		if v.Process == from {
			v.Value = max(v.Value, value)
		}
		values = append(values, v.Value)
	}
	return process.Reached(a.config.Askers, values)
}

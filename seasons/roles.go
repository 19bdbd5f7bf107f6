package seasons

import (
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/tob"
)

// Roles lists the processes of each role, in ascending order. A process may have several roles. With nil
// Roles every process has all of them.
type Roles struct {
	Clients, Proposers, Acceptors, Learners []process.ID
	// Auxiliary replaces the lists, unless it is nil. It tells the auxiliaries by their numbers. They only
	// accept, and all other processes have all roles.
	Auxiliary func(p process.ID) bool
}

// Assisted reports whether the roles are given by Auxiliary.
func (r *Roles) Assisted() bool { return r != nil && r.Auxiliary != nil }

// Assists reports whether a process is an auxiliary.
func (r *Roles) Assists(p process.ID) bool { return r.Assisted() && r.Auxiliary(p) }

// mains is those of all processes that are no auxiliaries.
func (r *Roles) mains(all []process.ID) []process.ID {
	if r == nil {
		return all
	}
	return slices.DeleteFunc(slices.Clone(all), r.Auxiliary)
}

// listed reports whether the roles are given by the lists.
func (r *Roles) listed() bool { return r != nil && r.Auxiliary == nil }

// ClientsOf is those of all processes at which tools broadcast: the clients, or all if there is none.
func (r *Roles) ClientsOf(all []process.ID) []process.ID {
	switch {
	case !r.listed():
		return r.mains(all)
	case len(r.Clients) == 0:
		return all
	}
	return r.Clients
}

// ProposersOf is those of all processes that may lead.
func (r *Roles) ProposersOf(all []process.ID) []process.ID {
	if !r.listed() {
		return r.mains(all)
	}
	return r.Proposers
}

// AcceptorsOf is those of all processes that hold copies.
func (r *Roles) AcceptorsOf(all []process.ID) []process.ID {
	switch {
	case r == nil:
		return all
	case r.Assisted():
		mains := r.mains(all)
		return tob.Configuration{Members: mains, Auxiliaries: outside(all, mains)}.Acceptors()
	}
	return r.Acceptors
}

// LearnersOf is those of all processes that deliver.
func (r *Roles) LearnersOf(all []process.ID) []process.ID {
	if !r.listed() {
		return r.mains(all)
	}
	return r.Learners
}

// KeepersOf is those of all processes that keep the history: the proposers and the learners.
func (r *Roles) KeepersOf(all []process.ID) []process.ID {
	if !r.listed() {
		return r.mains(all)
	}
	return among(all, slices.Concat(r.Proposers, r.Learners))
}

// Keeps reports whether a process keeps the history.
func (r *Roles) Keeps(p process.ID) bool { return r.Proposes(p) || r.Learns(p) }

// Proposes reports whether a process is a proposer.
func (r *Roles) Proposes(p process.ID) bool { return r == nil || r.has(r.Proposers, p) }

// Learns reports whether a process is a learner.
func (r *Roles) Learns(p process.ID) bool { return r == nil || r.has(r.Learners, p) }

// has reports whether a process has a role that auxiliaries lack.
func (r *Roles) has(list []process.ID, p process.ID) bool {
	if r.Assisted() {
		return !r.Auxiliary(p)
	}
	return slices.Contains(list, p)
}

// Processes is the number of processes in the lists. Roles without lists fit any number, and give the usual.
func (r *Roles) Processes(usual int) int {
	if !r.listed() {
		return usual
	}
	return int(slices.Max(slices.Concat(r.Clients, r.Proposers, r.Acceptors, r.Learners)))
}

// remoteAcceptor reports whether a process holds copies, and keeps no history.
func (r *Roles) remoteAcceptor(p process.ID) bool {
	return r.Assists(p) || !r.Keeps(p) && slices.Contains(r.Acceptors, p)
}

// counting is a quorum rule in which only acceptors count, whichever members its caller names.
func (r *Roles) counting(enough process.Quorums) process.Quorums {
	if !r.listed() {
		return enough
	}
	if enough == nil {
		enough = quorum.System{}.Classic
	}
	return func(reading bool, _, acked []process.ID) bool {
		return enough(reading, r.Acceptors, among(acked, r.Acceptors))
	}
}

// staffed reports whether some of all processes include enough proposers and learners. A remote acceptor
// forgets an instance once a majority of the keepers has it, so it needs such a majority. With auxiliaries,
// any main process may be the only member for a while, so each is needed.
func (r *Roles) staffed(all, some []process.ID) bool {
	switch {
	case r == nil:
		return true
	case r.Assisted():
		return len(outside(r.mains(all), some)) == 0
	}
	keepers := r.KeepersOf(all)
	if slices.ContainsFunc(all, r.remoteAcceptor) &&
		len(among(some, keepers)) < process.Majority(len(keepers)) {
		return false
	}
	return len(among(some, r.Proposers)) > 0 && len(among(some, r.Learners)) > 0
}

// among is those of some processes that are in a list.
func among(some, list []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(some), func(p process.ID) bool { return !slices.Contains(list, p) })
}

// outside is those of some processes that are not in a list.
func outside(some, list []process.ID) []process.ID {
	return slices.DeleteFunc(slices.Clone(some), func(p process.ID) bool { return slices.Contains(list, p) })
}

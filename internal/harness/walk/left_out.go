package walk

import (
	"slices"
	"time"

	"paxon/process"
	"paxon/tob"
)

// This file has all steps that the operator leaves out because of the variant.

// leftOut returns why a possible step does not apply to the variant now. It is empty if the step applies.
func (o *operator) leftOut(s Step) string {
	switch v := o.variant; {
	case o.reckless:
		return ""
	case s.Do == Restore && !v.founds(s.N), v.Check(len(o.acceptorsAfter(s))) != nil:
		return "the variant rejects that number of acceptors"
	case (s.Do == Rejoin || s.Do == Join && s.N == AsMember) && v.Check(lastID) != nil:
		return "the variant may have no room for a further voter"
	case s.Do == Leftover && (v.Check(o.founders+1) != nil || v.Roles.Assists(lastID)):
		return "the earlier cluster could not have added that process"
	case s.Do == RollBack && (v.forgets() || v.demotes() || v.Disks):
		return "the votes that count are not those in the directories of a majority of the members"
	case v.forgets():
		return o.leftOutWithoutStorage(s)
	case v.demotes():
		return o.leftOutWithAuxiliaries(s)
	case v.Disks:
		return o.leftOutWithDisks(s)
	}
	return ""
}

// leftOutWithoutStorage is leftOut for winter.
func (o *operator) leftOutWithoutStorage(s Step) string {
	members := o.now.Members
	lost := len(without(members, o.those(members, (*host).able)...))
	switch {
	case s.is(MoveAll, Fill, RotSnapshot), s.is(Kill, PowerCut) && s.P == 0, s.Do == Leftover && s.N == 1,
		s.Do == RotHistory && (s.Q != 0 || s.N == 1):
		return "several restarts at once may end the cluster"
	case !s.endsAProcess():
		return ""
	case !o.steady():
		return "a process may end only when the operator knows who has a vote"
	case s.Do == Salvage && s.Q != 0 && lost+1 >= o.variant.Crashes(len(members)),
		lost >= o.variant.Crashes(len(members)):
		return "too few members would keep their votes"
	}
	return ""
}

// leftOutWithAuxiliaries is leftOut for cheap.
func (o *operator) leftOutWithAuxiliaries(s Step) string {
	assists := o.variant.Roles.Assists
	switch {
	case s.Do == ReplaceAll, s.Do == Add && (assists(s.P) || s.Q != 0), s.Do == Learn && assists(s.P),
		s.is(Join, Rejoin, Replace) && assists(s.Q):
		return "a newcomer with an even number would be an auxiliary"
	case s.is(Lose, Empty, Rejoin) && assists(s.P):
		return "an auxiliary has no state, and the walk replaces none"
	}
	return ""
}

// leftOutWithDisks is leftOut for summer.
func (o *operator) leftOutWithDisks(s Step) string {
	if s.Do == Leftover {
		return "the shared disks refuse a process of another cluster at its start"
	}
	return ""
}

// restraint is the pause of a client after it has written some bytes. It leaves out a load above the rate of
// the links where shared disks decide. No write waits for a link there, so followers would lag without bound.
func (o *operator) restraint(bytes int) time.Duration {
	if !o.variant.Disks {
		return 0
	}
	return o.passage(bytes)
}

// demoted returns the only process that waits to be a member again, or 0.
func (o *operator) demoted() process.ID {
	if waiting := o.now.Joiners(); o.variant.demotes() && len(waiting) == 1 && !o.hosts[waiting[0]].newcomer {
		return waiting[0]
	}
	return 0
}

// acceptorsAfter returns the members that a step asks for, and the auxiliaries that count beside them.
func (o *operator) acceptorsAfter(s Step) []process.ID {
	after := tob.Configuration{Members: o.now.Goal(), Auxiliaries: o.now.Auxiliaries}
	named := without([]process.ID{s.P, s.Q}, 0)
	switch {
	case s.Do == Add:
		after.Members = append(without(after.Members, named...), named...)
	case s.is(Remove, Learn), s.Do == Evict && s.Q == 0:
		after.Members = without(after.Members, named...)
		after.Auxiliaries = without(after.Auxiliaries, named...)
	}
	return after.Acceptors()
}

// endsAProcess reports whether a step ends a process, if only for a moment.
func (s Step) endsAProcess() bool {
	if s.Do == Burst {
		return s.P != 0
	}
	if s.Do == Degrade {
		return s.Q != 0
	}
	return s.is(Stop, Kill, PowerCut, Lose, Empty, Move, Salvage, Roll, Cycle, Evict, Block, RotHistory)
}

func (s Step) is(kinds ...Kind) bool { return slices.Contains(kinds, s.Do) }

package project

import (
	"fmt"
	"regexp"
	"slices"

	"paxon/internal/tooling/lockstep"
	"paxon/process"
)

// phases has the kinds of messages of a program that proposes on demand. Such a program has no fixed leader:
// a process bids because it has a request, and proposes when others have answered.
type phases struct {
	bids      []string // Such as Prepare.
	proposals []string // Such as Accept.
}

// The survey is the same for each key and seed, so the command of a verdict repeats its run.
// With five processes, a message to a bare quorum also counts as a broadcast.
const surveySeed, surveyProcesses = 1, mostProcesses

// survey gives each process some requests, one at a time and without faults. It returns nil unless several
// processes bid for them. It takes a run of its own, so it changes no run of a program with a leader.
func (d *driver) survey() *phases {
	const rounds = 2
	d.observe()
	observed := len(d.rig.Steps)
	var found phases
	var proposers group
	for _, p := range slices.Repeat(d.World().All(), rounds) {
		begin := len(d.rig.Steps)
		d.fire(&move{}, p)
		d.pass(lockstep.Bound, d.owes)
		if d.owes() || !d.sound() {
			break
		}
		value := regexp.MustCompile(fmt.Sprintf(`\bx%d\b`, d.rig.Ledger.Requests()))
		proposers |= found.learn(d.rig.Steps[begin:], value, d.habits)
	}
	isHeartbeat := func(kind string) bool { return d.habits[kind].idle != 0 }
	if bids := slices.DeleteFunc(slices.Clone(found.bids), isHeartbeat); len(bids) > 0 {
		found.bids = bids // Otherwise the program also bids while it is idle.
	}
	if (proposers | found.bidders(d.rig.Steps[observed:], d.habits)).size() < 2 {
		return nil
	}
	return &found
}

// bidders are the processes that have plainly made a bid. If all bid for each request, one may always win.
func (f *phases) bidders(steps []lockstep.Step, h habits) (all group) {
	for _, s := range steps {
		kind, is := h.broadcast(s)
		if is && slices.Contains(f.bids, kind) && h[kind].idle == 0 && !h[kind].carries {
			all |= only(s.Process)
		}
	}
	return all
}

// learn reads the steps that follow a request. It returns the process that has asked the others, has got an
// answer of its own, and has then proposed the value. The group is empty if there is none.
func (f *phases) learn(steps []lockstep.Step, value *regexp.Regexp, h habits) group {
	asked := map[process.ID][]string{}
	var answered group
	for _, s := range steps {
		p := s.Process
		if s.First {
			break
		}
		if s.Event.Kind == lockstep.Message && s.Event.From != p && len(asked[p]) > 0 {
			if _, toAll := h[kindOf(s.Event.Body)]; !toAll && !value.Match(s.Event.Body) {
				answered |= only(p)
			}
		}
		if _, is := h.broadcast(s); !is {
			continue
		}
		for _, l := range s.Answer.Send {
			kind := kindOf(l.Body)
			switch {
			case slices.Contains(asked[p], kind):
			case !answered.has(p) || !value.Match(l.Body):
				asked[p] = append(asked[p], kind)
			case s.Event.Kind != lockstep.Timer:
				f.bids = append(f.bids, h.withoutValues(asked[p])...)
				f.proposals = append(f.proposals, kind)
				return only(p)
			}
		}
	}
	return 0
}

// withoutValues drops the kinds that only spread a request. If each kind has a value, then so have the bids.
func (h habits) withoutValues(kinds []string) []string {
	bare := slices.DeleteFunc(slices.Clone(kinds), func(kind string) bool { return h[kind].carries })
	if len(bare) == 0 {
		return kinds
	}
	return bare
}

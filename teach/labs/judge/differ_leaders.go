package judge

import (
	"fmt"
	"slices"
	"time"

	"paxon/internal/ids"
	"paxon/internal/prose"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/sim"
)

// differInLeaders compares the leaders after the sound part has settled. The choice among correct processes
// is free, and so are the time-outs. So only a behaviour counts that lasts until the end of the run.
func differInLeaders(yours, sound *played) *difference {
	if len(yours.Fallen()) == 0 {
		return nil
	}
	var fault sim.Intervention
	n := slices.IndexFunc(yours.Done(), func(i sim.Intervention) bool { return i.Act == sim.ActCall })
	if n >= 0 {
		fault = yours.Done()[n]
	}
	changes := sound.where("leader", func(l line) bool { return l.Process != fault.Process })
	if len(changes) == 0 {
		return nil
	}
	settled, ending := changes[len(changes)-1], yours.World().Now()-omegatest.Stretch
	from := settled.at()
	if fault.Process != 0 {
		from = max(from, fault.At+soundTimeout) // The sound part may never have trusted that process.
	}
	since, _ := slices.BinarySearch(yours.times, from)
	since = min(since, yours.Events())
	instead := fmt.Sprintf(" A sound part has settled on %v.", settled.To)
	first := func(p, leader process.ID) int {
		all := leadersOf(yours, p, from)
		turn := since + max(0, slices.Index(yours.places[since:], p))
		return max(turn, all[max(0, slices.IndexFunc(all, elects(leader)))].number)
	}
	correct := ids.Without(yours.World().All(), []process.ID{fault.Process})
	for _, p := range correct {
		if fault.Process != 0 && slices.ContainsFunc(leadersOf(yours, p, ending), elects(fault.Process)) {
			return misplacedTrust(first(p, fault.Process), p, fault, instead)
		}
	}
	var views []string
	for _, p := range correct {
		switch late := leadersOf(yours, p, ending); {
		case len(late) > 1, late[0].To == 0 && late[0].Event == "leader" && len(yours.Done()) == 1:
			return differs(first(p, 0), fmt.Sprintf("%v drops its leader, although heartbeats "+
				"arrive in time.%s", p, instead),
				"What ends the trust in a process that has just been heard?",
				"Count the timers that run for one process.",
				"Each heartbeat makes the earlier time-out obsolete.")
		case late[0].To == 0:
			return differs(first(p, 0),
				fmt.Sprintf("%v elects no process, although a quorum is in touch.%s", p, instead),
				"Which processes are fit at this moment?",
				"A process counts itself, both as a hearer and as a candidate.",
				"Elect, Trusted and Fit each depend on the next.")
		default:
			views = append(views, fmt.Sprintf("%v elects %v", p, late[0].To))
		}
	}
	return differs(since, "The processes disagree for good: "+prose.List(views)+"."+instead,
		"Which facts are the same at all correct processes?",
		"A process must judge itself as the others judge it.")
}

func elects(p process.ID) func(l line) bool { return func(l line) bool { return l.To == p } }

// leadersOf lists the leader of a process at a time, and all later changes.
func leadersOf(run *played, p process.ID, since time.Duration) []line {
	all := []line{{}}
	for _, l := range run.lines {
		if l.Process == p && (l.Event == "leader" || l.Event == "start") {
			if l.at() <= since {
				all = all[:0]
			}
			all = append(all, l)
		}
	}
	return all
}

func misplacedTrust(event int, p process.ID, fault sim.Intervention, instead string) *difference {
	q := fault.Process
	switch fault.Message {
	case omegatest.Flap:
		return differs(event,
			fmt.Sprintf("%v trusts %v, which crashes and recovers for ever.%s", p, q, instead),
			fmt.Sprintf("How does a heartbeat of %v differ from that of a correct process?", q),
			"One field of a heartbeat grows with each recovery.",
			"The epochs of correct processes stop growing.")
	case omegatest.Deafen:
		return differs(event, fmt.Sprintf("%v trusts %v, which hears no other process.%s", p, q, instead),
			fmt.Sprintf("Could an operation of %v ever get a quorum?", q),
			"Only the process itself can notice this fault.",
			"Follow the result of Fit to the Trusted of the others.")
	}
	return differs(event,
		fmt.Sprintf("%v still trusts %v, which is silent from %v on.%s", p, q, fault.At, instead),
		fmt.Sprintf("Which event tells %v that a process has fallen silent?", p),
		"No message announces a crash.", "A time-out must take the process off the trust list.",
		"Trusted and Elect must follow that list.")
}

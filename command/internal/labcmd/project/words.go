package project

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"paxon/internal/text"
	"paxon/internal/tooling/lockstep"
	"paxon/sim"
	"paxon/sim/tell"
)

// The hints. Each needs something that the failed run shows.
const (
	takeOver = "A new leader must have all that a quorum may have accepted. In Paxos it proposes, for " +
		"each slot, the value with the highest ballot among the Promises. In Raft only a candidate " +
		"whose log is at least as up to date as the voter's gets a vote, and a follower checks the " +
		"term of the entry before."
	quorum = "A process may lead, or deliver a value, only when a quorum of different processes has " +
		"agreed, in one ballot or term."
	unique = "A ballot or term has at most one leader."
	stale  = "This run has late or doubled messages. An answer counts once, and only for what it answers."
	again  = "After a restart, a process delivers again from position 1, also if no new request comes."
	finish = "A new leader must finish the older entries: Raft appends a no-op, and Paxos fills gaps with " +
		"no-ops."
	store = "Store the promised ballot and each accepted value, or the term, the vote and the log. " +
		"Read all of them back at the start."
	old  = "An old leader does not know that it was replaced. The others must refuse its ballot or term."
	disk = "A crash loses writes that have not finished. Send a promise, a vote or an acknowledgement only " +
		"when all earlier writes are durable. That also holds for the answer to a repeated message, and " +
		"for a leader that counts itself."
)

// advice follows from the property, and from what a short run still needs.
func (r *run) advice(moments []moment, property string, values []string) (question string, hints []string) {
	did := func(acts ...sim.Act) bool {
		return slices.ContainsFunc(r.schedule.Interventions, func(i sim.Intervention) bool {
			return slices.Contains(acts, i.Act) && i.Message != sim.Timer && i.Message != sim.Fsync
		})
	}
	hint := func(shown bool, texts ...string) {
		if shown {
			hints = append(hints, texts...)
		}
	}
	restarted, rivals, lost := did(sim.ActStart), r.proposers().size() > 1, lostWrite(moments)
	keeper := r.keeper(values)
	switch {
	case property == lockstep.NoInvention:
		return "Where does this value come from?", []string{"Deliver the string of a request, and never a " +
			"no-op."}
	case property == lockstep.NoDuplicates:
		return "How has one request got into the log twice, and who could have noticed?", []string{
			"A request that is sent again may reach a leader twice, or reach two leaders.",
			"Let each process skip a value that it has delivered. All have the same log, so all skip alike.",
		}
	case property == lockstep.Delivery && !did(sim.ActCrash):
		return "Who should have sent this value on, or sent it again, and on which timer?", []string{
			"Nothing repeats a lost message for you. A request may come to any process, even before there " +
				"is a leader.",
			"Keep each request until you deliver it, and send it again at intervals. " +
				"Let a process that is behind get what it lacks.",
		}
	case lost != nil && lost.answered:
		question = "Who has relied on a write before it was durable?"
	case property == lockstep.Delivery:
		question = "Who leads after the crash, and what becomes of older entries and requests?"
	case property == lockstep.Durability && keeper != 0:
		question = fmt.Sprintf("%v has got %s, and has never crashed. Why does no leader finish that entry?",
			keeper, values[0])
	case restarted:
		question = "What did a process know before its crash that it does not know after its restart? " +
			"If the records have all, why does no leader use them?"
	case did(sim.ActCrash):
		question = "Had a quorum accepted the first value? If so, why has the next leader not kept it?"
	case rivals:
		question = "Two processes have led. Why could both get a value into this position?"
	default:
		question = "What has made each of the two processes sure of its value?"
	}
	missing := len(values) < 2 // No two values contradict each other.
	hint(lost != nil, disk)
	hint(property == lockstep.Delivery,
		"A process that hears no leader must try to lead. Random time-outs end a duel of two candidates.")
	hint(missing, finish)
	hint(missing && restarted, again)
	hint(restarted, store)
	if property != lockstep.Delivery {
		hint(rivals || did(sim.ActCrash), takeOver)
		hint(!missing, quorum)
		hint(!missing && rivals && did(sim.ActCut, sim.ActLoss, sim.ActHold), unique+" "+old)
		hint(!missing && did(sim.ActNow), stale)
	}
	return question, hints
}

// clipped fits a program's text into a line.
func clipped(line string) string { return tell.Shorten(text.Printable(line), 160) }

// brief has the first lines of a step, clipped.
func brief(step string) string {
	lines := strings.Split(strings.TrimSpace(step), "\n")
	if len(lines) > 10 {
		lines = append(lines[:9], fmt.Sprintf("    and %d more", len(lines)-9))
	}
	for n := range lines {
		lines[n] = clipped(lines[n])
	}
	return strings.Join(lines, "\n")
}

// quoted is a path as a shell takes it.
func quoted(path string) string {
	if regexp.MustCompile(`^[\w./][\w./-]*$`).MatchString(path) {
		return path
	}
	return "'" + strings.ReplaceAll(path, "'", `'\''`) + "'"
}

package teach

import (
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/sim"
	"paxon/teach/internal/changes"
	"paxon/teach/internal/protocols"
)

func (k casPaxos) rules(r *Run) (title, text string) {
	title = "CASPaxos"
	if k.broken(r) {
		title += ": this code breaks a rule"
	}
	return title, protocols.ChangeLines + protocols.CollectorLines + protocols.MemberLines
}

// amendSigns adds the rule behind the messages of a proposer.
func (casPaxos) amendSigns(r *Run, seen map[string]bool) {
	if seen["ADVANCE"] { // The collector has waited for all copies, and answers nobody.
		delete(seen, "receive:ackWRITE")
	}
	for _, sign := range []string{"READ", "ackREAD", "receive:ackREAD", "WRITE", "receive:ackWRITE"} {
		if seen[sign] {
			seen[changes.Rule(r.session.World())] = true
		}
	}
}

// storyRules leaves out the rules for deletion and for members, unless the run has such a call. The others
// keep the numbers that they have in the handout.
func (casPaxos) storyRules(r *Run, all []scene.Line) (needed []scene.Line) {
	interventions := r.session.Schedule().Interventions
	has := func(calls ...string) bool {
		return slices.ContainsFunc(interventions, func(i sim.Intervention) bool {
			return slices.Contains(calls, i.Message)
		})
	}
	collects, grows := has("delete", "collect"), has("grow")
	for n, line := range all {
		line.Number = n + 1
		switch {
		case strings.HasPrefix(line.Role, "Collector") && !collects:
		case strings.HasPrefix(line.Role, "Members") && !grows:
		default:
			needed = append(needed, line)
		}
	}
	return needed
}

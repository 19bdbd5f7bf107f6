package simcmd

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"paxon/internal/tooling/scope"
	"paxon/sim"
)

// printScope says what the runs without a violation have covered. Of several variants it lists the properties
// that most of them have, and then what differs.
func printScope(w io.Writer, all []Hunted) error {
	if slices.ContainsFunc(all, func(h Hunted) bool { return h.Violation != nil }) {
		return nil
	}
	var verdicts []scope.Verdict
	for _, h := range all {
		if n := len(verdicts); n == 0 || verdicts[n-1].Variant.Name != h.Variant.Name {
			verdicts = append(verdicts, h.verdict()) // The first runs of a variant have the most parts.
		} else {
			v := &verdicts[n-1]
			v.Checked = append(v.Checked, scope.Split(h.Checked)...)
			v.Sent = append(v.Sent, scope.Split(h.Sent)...)
		}
	}
	if len(verdicts) == 1 {
		_, err := fmt.Fprint(w, verdicts[0])
		return err
	}
	count := map[string]int{}
	for _, v := range verdicts {
		for _, id := range scope.Split(scope.IDs(v.Checked...)) {
			count[id]++
		}
	}
	maps.DeleteFunc(count, func(_ string, variants int) bool { return 2*variants <= len(verdicts) })
	usual := slices.Sorted(maps.Keys(count))
	without := func(some, others []string) string {
		among := func(id string) bool { return slices.Contains(others, id) }
		return scope.IDs(slices.DeleteFunc(slices.Clone(some), among)...)
	}
	lines := []string{"parts that ran: " + scope.List(verdicts[0].Ran), "checked: " + scope.IDs(usual...)}
	for _, v := range verdicts {
		checked := scope.Split(scope.IDs(v.Checked...))
		own, common := v.Unsent()
		var notes []string
		for _, note := range [][2]string{
			{"NOT COVERED: ", scope.List(v.Missed())},
			{"NOT COVERED, as never sent: ", scope.List(own)},
			{"never sent: ", scope.List(common)},
			{"not checked: ", without(usual, checked)},
			{"also checked: ", without(checked, usual)},
			{"relaxed: ", v.Relaxed()},
		} {
			if note[1] != "" {
				notes = append(notes, note[0]+note[1])
			}
		}
		if len(notes) > 0 {
			lines = append(lines, v.Variant.Name+": "+strings.Join(notes, "; "))
		}
	}
	_, err := fmt.Fprintln(w, strings.Join(append(lines, scope.Explained), "\n"))
	return err
}

func (h Hunted) verdict() scope.Verdict {
	v := scope.Verdict{
		Variant: h.Variant, Checked: scope.Split(h.Checked), Sent: scope.Split(h.Sent),
		Ran: map[sim.Part][]scope.Part{
			sim.OfRegister:  scope.UpTo(scope.Registers),
			sim.OfConsensus: scope.UpTo(scope.Consensus),
			sim.OfBroadcast: scope.UpTo(scope.Leader),
			sim.OfMachine:   append(scope.UpTo(scope.Leader), "replica"),
			sim.OfCASPaxos:  {scope.CASPaxos},
		}[h.Part],
	}
	alone := h.Part == sim.OfRegister || h.Part == sim.OfConsensus // These have links of their own.
	if !alone && slices.Contains(v.Missed(), scope.Retransmission) {
		v.Ran = append(v.Ran, scope.Retransmission)
	}
	return v
}

package tell

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/internal/prose"
	"paxon/internal/traced"
	"paxon/register"
	"paxon/sim"
)

// Reason explains a violation.
type Reason struct {
	// Text is a few sentences. It is empty if the trace adds nothing to the violation's own text.
	Text string
	// Cause is the index of the event that made the difference, and −1 if that is unknown.
	Cause int
}

func reason(cause int, format string, args ...any) Reason {
	return Reason{fmt.Sprintf(format, args...), cause}
}

func unknown() Reason { return Reason{Cause: -1} }

// between puts sentences around a reason. Each may be empty.
func (r Reason) between(before, after string) Reason {
	r.Text = strings.TrimSpace(strings.TrimSpace(before+" "+r.Text) + " " + after)
	return r
}

// Why explains the last violation in a trace. If two operations contradict each other, the text tells the
// first, the reason why it did not prevent the second, and the second. Each sentence follows from events of
// the trace. Where these leave the reason open, the text has none.
func Why(trace []sim.TraceEvent) Reason {
	t := untilViolation(trace)
	if t == nil {
		return unknown()
	}
	var r Reason
	if liars := t.liars(); len(liars) > 0 {
		r = t.lied(liars)
	} else if first, second := t.conflict(); first != nil {
		r = t.cause(first, second).between(
			fmt.Sprintf("%v %s.", first.process, t.did(first, true)),
			fmt.Sprintf("%v then %s.", second.process, t.did(second, false)))
	} else {
		r = t.alone()
	}
	r.Text = Pretty(r.Text)
	return r
}

// About is the instance in which two operations contradict each other at the last violation of a trace.
// It is 0 if the violation is of another kind, or if there is none.
func About(trace []sim.TraceEvent) register.Instance {
	if t := untilViolation(trace); t != nil {
		if first, _ := t.conflict(); first != nil {
			return first.Instance
		}
	}
	return 0
}

// untilViolation reads a trace up to its last violation. The result is nil if there is none.
func untilViolation(trace []sim.TraceEvent) *tale {
	for at, e := range slices.Backward(trace) {
		if e.Event == "violation" {
			return newTale(trace[:at+1])
		}
	}
	return nil
}

func (t *tale) violation() (property, detail string) {
	property, detail, _ = strings.Cut(t.events[len(t.events)-1].Text, ": ")
	return property, detail
}

// conflict finds the two operations that contradict each other. The first is nil if there are none.
func (t *tale) conflict() (first, second *operation) {
	property, detail := t.violation()
	rounds := traced.RoundsIn(detail)
	second = t.least(latest, func(o *operation) bool { return o.Committed && o.named(detail) })
	if second == nil || strings.Contains(detail, " aborted, ") {
		return nil, nil
	}
	first = t.least(earliest, func(o *operation) bool {
		if !o.Committed || o.Instance != second.Instance || o == second {
			return false
		}
		switch property {
		case sim.ConsensusAgreement, sim.TotalOrder:
			return o.Name == second.Name && o.Value != second.Value
		case sim.WriteCommit:
			return o.Name != second.Name && o.named(detail) && o.Value != second.Value
		case sim.ReadWriteCommit, sim.ConsensusTermination:
			return slices.Contains(rounds, o.Round) && second.Round.Less(o.Round) && o.end < second.begin
		}
		return false // The text of a panic, or of a season's own property, may name any operation.
	})
	if first == nil {
		return nil, nil
	}
	if first, second = t.decided(first), t.decided(second); second.end < first.end {
		return second, first
	}
	return first, second
}

// named says whether the detail of a violation speaks of an operation.
func (o *operation) named(detail string) bool {
	switch o.Name {
	case "deliver":
		return strings.HasPrefix(detail,
			fmt.Sprintf("%v delivers %s in L%d,", o.process, o.Value, o.Instance))
	case "propose":
		return strings.HasPrefix(detail, fmt.Sprintf("L%d: ", o.Instance)) &&
			slices.Contains(traced.RoundsIn(detail), o.Round)
	}
	_, rest, found := strings.Cut(detail, o.Name+"(")
	return found && traced.RoundIn(rest) == o.Round
}

// decided gives the decision behind a delivery if the same process has made it, and else the operation.
func (t *tale) decided(o *operation) *operation {
	return cmp.Or(t.last(func(d *operation) bool {
		return o.Name == "deliver" && d.is("propose", o.Instance) && d.process == o.process &&
			d.Value == o.Value && d.end < o.end
	}), o)
}

// did tells an operation. The first decision of a conflict comes with its write, the second with its read.
func (t *tale) did(o *operation, first bool) string {
	what := fmt.Sprintf("%s in L%d", o.Value, o.Instance)
	switch o.Name {
	case "deliver":
		return "delivered " + strings.Replace(what, "[] in", "no message in", 1)
	case "read":
		return fmt.Sprintf("read %s, round %v%s", what, o.Round, t.with(", from %s", o))
	case "write":
		return fmt.Sprintf("wrote %s, round %v%s", what, o.Round, t.with(", to %s", o))
	}
	if read := t.phase(o, "read"); read != nil && !first && read.Value == traced.Bottom {
		return fmt.Sprintf("read ⊥%s, and decided %s", t.with(" from %s", read), what)
	}
	return "decided " + what + t.with(", which %s had acknowledged", t.phase(o, "write"))
}

// with puts the quorum of an operation into a phrase. The result is empty if the trace has recorded none. If
// the trace lacks an acknowledgement, the result says only that the process has counted that quorum.
func (t *tale) with(phrase string, o *operation) string {
	switch {
	case o == nil || len(t.quorum(o)) == 0:
		return ""
	case !t.allAnswered(o):
		return ", having counted " + prose.List(t.quorum(o))
	}
	return fmt.Sprintf(phrase, prose.List(t.quorum(o)))
}

// alone explains a violation that is no conflict of two operations.
func (t *tale) alone() Reason {
	switch property, detail := t.violation(); property {
	case sim.Termination, sim.Agreement, sim.EventualLeadership:
		return t.outdated().between("", t.waited("All faults"))
	case sim.RoundOnce:
		return t.reused(func(o *operation) bool { return o.named(detail) })
	case sim.ReadWriteAbort, sim.ConsensusTermination:
		return t.refused()
	}
	return unknown()
}

// waited tells how long a run has gone on after some faults had ended. It is empty if time cannot help.
func (t *tale) waited(faults string) string {
	end := len(t.events) - 1
	heal := t.find("heal", 0, end, func(sim.TraceEvent) bool { return true })
	if _, detail := t.violation(); heal < 0 || strings.Contains(detail, " was told ") {
		return ""
	}
	ended, now := time.Duration(t.events[heal].Nanoseconds), time.Duration(t.events[end].Nanoseconds)
	return fmt.Sprintf("%s ended after %v. The run went on for another %v, and that was not enough.",
		faults, ended, (now - ended).Round(time.Millisecond))
}

// refused finds the nack that has aborted the operation of the violation.
func (t *tale) refused() Reason {
	_, detail := t.violation()
	k := traced.RoundIn(detail)
	o := t.least(latest, func(o *operation) bool { return o.Higher != "" && o.Round == k })
	if o == nil || !strings.Contains(detail, " aborted, ") {
		return unknown()
	}
	nack := t.find("receive", o.begin, o.end, func(e sim.TraceEvent) bool {
		return strings.HasPrefix(e.Text, "nack") && e.Reason == "" && e.To == o.process &&
			traced.RoundIn(e.Text) == k && (Instance(e.Text) == o.Instance || Name(e.Text) == "nackREADALL")
	})
	if nack < 0 {
		return unknown()
	}
	return reason(nack, "%v refused it: %s.", t.events[nack].From, Label(t.events[nack].Text))
}

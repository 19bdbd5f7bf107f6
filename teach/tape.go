package teach

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"paxon/internal/tooling/lockstep"
	"paxon/process"
	"paxon/register"
)

// taped adds the recording that a verdict has. A damaged one is left out, and its link then says so.
func (l Library) taped(c *Content) Library {
	var tape lockstep.Tape
	if c == nil || c.Verdict == nil || json.Unmarshal([]byte(c.Verdict.Tape), &tape) != nil {
		return l
	}
	promises := lockstep.Promises()
	maps.Copy(promises, l.Promises)
	l.Subjects, l.Promises = slices.Insert(slices.Clone(l.Subjects), 0, tape.Subject(nil)), promises
	return l
}

// isTaped says whether the run repeats a recording. Such a run takes no intervention.
func (r *Run) isTaped() bool { return r.subject.Recorded > 0 }

// step tells the events of the present sentence in the words of the verdict.
func (r *Run) step(events []string) string {
	return strings.Join(events[min(r.toldFrom(r.At()), len(events)):min(r.At()+1, len(events))], "")
}

// deliveries lists those of a program since its last start. Only the trace has them.
func (r *Run) deliveries(p process.ID) (all []Square) {
	for _, e := range r.Trace() {
		switch {
		case e.Process != p:
		case e.Event == "start":
			all = nil
		case e.Event == "deliver":
			all = append(all, Square{e.Instance, "delivered", "", register.Value(strings.Trim(e.Text, `"`))})
		}
	}
	return all
}

package tell

import (
	"slices"
	"strconv"
	"strings"

	"paxon/internal/traced"
	"paxon/process"
	"paxon/sim"
)

// countedIn lists the quorum that a return has recorded.
func countedIn(e sim.TraceEvent) (all []process.ID) {
	for name := range strings.SplitSeq(e.Counted, ", ") {
		if n, err := strconv.ParseUint(strings.TrimPrefix(name, "p"), 10, 32); err == nil {
			all = append(all, process.ID(n))
		}
	}
	return all
}

// quorum names the copies that a read or a write has counted, or the shared disks that it has written.
func (t *tale) quorum(o *operation) (names []string) {
	for _, e := range t.events[o.begin:o.end] {
		if e.Event == "written" && e.Process == o.process && instanceOf(e) == o.Instance {
			names = append(names, "disk "+strconv.Itoa(e.Disk))
		}
	}
	slices.Sort(names)
	for _, p := range o.counted {
		names = append(names, p.String())
	}
	return slices.Compact(names)
}

// answered is the index of the event in which a counted copy first sent its acknowledgement. A retransmission
// says nothing new of the copy. The result is −1 if the acknowledgement came in no message of its own: it was
// inside a message of a season, or the copy never gave it.
func (t *tale) answered(p process.ID, o *operation) int {
	name, text, attempt := "ack"+strings.ToUpper(o.Name), "", uint64(0)
	for _, e := range t.events[o.begin:o.end] {
		if e.Event != "receive" || e.Reason != "" || e.From != p || e.To != o.process {
			continue
		}
		ack := traced.Parse(e.Text)
		counts := text == "" || ack.Attempt > attempt // An attempt counts the first answer of each copy.
		if counts && ack.Name == name && ack.Instance == o.Instance && ack.Round == o.Round {
			text, attempt = e.Text, ack.Attempt
		}
	}
	sent := slices.IndexFunc(t.events[o.begin:o.end], func(e sim.TraceEvent) bool {
		return e.Event == "send" && e.From == p && e.To == o.process && e.Text == text
	})
	if text == "" || sent < 0 {
		return -1
	}
	return o.begin + sent
}

// accepted is the index of the event that shows a counted copy taking part in an operation: its answer, or
// else the storing of its record. It is −1 if there is neither.
func (t *tale) accepted(p process.ID, o *operation) int {
	if at := t.answered(p, o); at >= 0 {
		return at
	}
	return t.recorded("put", p, o, o.end)
}

// allAnswered says whether the trace shows the acknowledgement of each copy that an operation has counted.
func (t *tale) allAnswered(o *operation) bool {
	return !slices.ContainsFunc(o.counted, func(p process.ID) bool { return t.answered(p, o) < 0 })
}

package flows_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/sim"
	"paxon/sim/tell"
)

// nobody is the receiver of a crash or a recovery.
const nobody = "–"

// arrow is a message that is not lost, a crash or a recovery.
type arrow struct {
	kind, value, from, to string
	at                    int64
}

// withoutLinks leaves out retransmissions, and the messages that only the links or Ω need.
func withoutLinks(trace []sim.TraceEvent) []sim.TraceEvent {
	first := map[sim.TraceEvent]uint64{}
	return slices.DeleteFunc(trace, func(e sim.TraceEvent) bool {
		packet := sim.TraceEvent{From: e.From, To: e.To, Sequence: e.Sequence, Text: e.Text}
		first[packet] = cmp.Or(first[packet], e.Message)
		repeats := e.Sequence != 0 || tell.Name(e.Text) == "EVIDENCE"
		return repeats && e.Message != first[packet] ||
			tell.Periodic(e.Text) || slices.Contains([]string{"ACK", "RECOVERED"}, tell.Name(e.Text))
	})
}

// ofPositions says whether an event of Generalized Paxos only gives stable commands their positions.
func ofPositions(e sim.TraceEvent) bool {
	names := []string{"FORWARD", "READ", "ackREAD", "WRITE", "ackWRITE", "copy", "DECISION", "RESPONSE"}
	return e.Event == "deliver" || e.Event == "outcome" || slices.Contains(names, tell.Name(e.Text))
}

func arrowsOf(trace []sim.TraceEvent) (all []arrow) {
	for _, e := range trace {
		lost := func(o sim.TraceEvent) bool { return o.Event == "lost" && o.Message == e.Message }
		switch {
		case e.Event == "crash":
			all = append(all, arrow{"crash", "", e.Process.String(), nobody, e.Nanoseconds})
		case e.Event == "start" && e.Incarnation > 1:
			all = append(all, arrow{"recover", "", e.Process.String(), nobody, e.Nanoseconds})
		case e.Event == "send" && e.From != e.To && !slices.ContainsFunc(trace, lost):
			label, value, _ := strings.Cut(tell.Lamport.Say(tell.Label(e.Text)), ": ")
			kind, _, _ := strings.Cut(label, " ")
			value, _, _ = strings.Cut(value, "@")
			all = append(all, arrow{kind, value, e.From.String(), e.To.String(), e.Nanoseconds})
		}
	}
	return all
}

// comparison takes the arrows of a run away, row by row.
type comparison struct {
	left []arrow
	last map[string]int64 // By sender: the time at which its last row began.
}

// compare demands that a run has the arrows of a table and no others, in the order of each sender.
//
// A row is "arrow | from | to", and stands for one arrow from each sender to each other receiver. A slash
// separates arrows that follow each other. A row that begins with # is a comment. Lost messages have no row.
func compare(table string, trace []sim.TraceEvent) error {
	c := comparison{arrowsOf(trace), map[string]int64{}}
	for row := range strings.Lines(table) {
		if strings.HasPrefix(row, "#") {
			continue
		}
		cells := strings.Split(row, "|")
		if len(cells) != 3 {
			return fmt.Errorf("%q: expected arrow, from and to", row)
		}
		for n, label := range strings.Split(cells[0], "/") {
			if err := c.take(strings.TrimSpace(label), cells[1], cells[2], n == 0); err != nil {
				return fmt.Errorf("%q: %w", row, err)
			}
		}
	}
	if len(c.left) > 0 {
		return fmt.Errorf("the table lacks %v", c.left)
	}
	return nil
}

// take takes the next arrow from each sender to each other receiver. If the row names a value, some of them
// must carry it, and none another. First says that the label begins its row.
func (c *comparison) take(label, senders, receivers string, first bool) error {
	kind, value, _ := strings.Cut(label, ": ")
	carried := value == ""
	for from := range strings.FieldsSeq(senders) {
		earliest := c.last[from]
		for to := range strings.FieldsSeq(receivers) {
			if from == to {
				continue
			}
			n := slices.IndexFunc(c.left, func(a arrow) bool { return a.from == from && a.to == to })
			if n < 0 {
				return fmt.Errorf("the run has no further arrow from %s to %s", from, to)
			}
			a := c.left[n]
			if a.kind != kind || cmp.Or(a.value, value) != cmp.Or(value, a.value) || a.at < earliest {
				return fmt.Errorf("the run has %v", a)
			}
			if first {
				c.last[from] = max(c.last[from], a.at)
			}
			carried = carried || a.value != ""
			c.left = slices.Delete(c.left, n, n+1)
		}
	}
	if !carried {
		return fmt.Errorf("no arrow of the run carries %s", value)
	}
	return nil
}

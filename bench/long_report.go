package bench

import (
	"fmt"
	"strings"
)

// longTables show what loads of Config.Messages came to, one table for each repetition.
func (r Report) longTables(width int) string {
	var b strings.Builder
	for _, p := range r.Points {
		for _, l := range p.Repetitions {
			if l.Long == nil || len(l.Long.Tenths) == 0 {
				continue
			}
			t := newTable(0, "tenth", "messages/s", "over the first", "CPU s per million", "over the first",
				"memory MiB")
			t.Keys(1)
			first := l.Long.Tenths[0]
			for i, part := range l.Long.Tenths {
				t.Add(i+1, fmt.Sprintf("%.0f", part.PerSecond),
					fmt.Sprintf("%.2f", part.PerSecond/first.PerSecond),
					fmt.Sprintf("%.2f", part.CPU), fmt.Sprintf("%.2f", part.CPU/first.CPU), part.Memory>>20)
			}
			fmt.Fprintf(&b, "%s, round %d: %d messages\n%s\ndisk space of all members at the end: %d MiB\n",
				p.Setting, l.Round, l.Messages, t.Fit(width), l.Long.DiskBytes>>20)
			if l.Long.Recovery > 0 {
				fmt.Fprintf(&b, "after all were killed, the slowest member opened again in %v, and all "+
					"followed one leader after %v\n", duration(l.Long.Recovery), duration(l.Long.Led))
			}
		}
	}
	return b.String()
}

package teach

import (
	"fmt"
	"math"
	"slices"
)

// Picture is the part of a run's lanes that ends at the present event. Lanes count from 1. An X is in em from
// the beginning of the run, and never changes from step to step.
type Picture struct {
	Name    string   `json:"name"`
	Lanes   []string `json:"lanes"`
	Dense   bool     `json:"dense,omitempty"` // All labels of a column are in Sent, above the lane.
	Now     float64  `json:"now"`
	Columns []Column `json:"columns,omitempty"`
	Arrows  []Arrow  `json:"arrows,omitempty"`
	Bars    []Bar    `json:"bars,omitempty"`
}

// Column is a turn of one process, or a fault.
type Column struct {
	Event  int     `json:"event"` // Its last one.
	X      float64 `json:"x"`
	Lane   int     `json:"lane"` // 0 for all.
	Shape  string  `json:"shape"`
	Notes  []Label `json:"notes,omitempty"`
	Sent   []Label `json:"sent,omitempty"`
	Down   bool    `json:"down,omitempty"`   // A message goes down, so Sent stands above the lane.
	Folded int     `json:"folded,omitempty"` // Events before it that have no column.
	Marked bool    `json:"marked,omitempty"`
}

// Label is a text with the name of its style.
type Label struct {
	Text string `json:"text"`
	Kind string `json:"kind"`
}

// Arrow is a message, or an operation on a shared disk.
type Arrow struct {
	Key   string  `json:"key"` // For Request.Text of "explain".
	Begin float64 `json:"begin"`
	End   float64 `json:"end"`
	From  int     `json:"from"`
	To    int     `json:"to"`
	Kind  string  `json:"kind"`
	Fate  string  `json:"fate,omitempty"`  // "lost", "ignored", "flying" or "held".
	Value string  `json:"value,omitempty"` // It colours the arrow.
}

// Bar is an operation, a record on its way to the disk, a time in which a process is down or lies, or a cut.
type Bar struct {
	Key   int     `json:"key"`
	Begin float64 `json:"begin"`
	End   float64 `json:"end"`
	Lane  int     `json:"lane"`
	To    int     `json:"to,omitempty"` // Of a cut.
	Kind  string  `json:"kind"`
}

// mostColumns is how many columns a picture has. They fill a wide screen.
const mostColumns = 36

func (r *Run) lanes() (names []string) {
	for _, p := range r.session.World().All() {
		names = append(names, p.String())
	}
	for disk := range r.setting.Disks {
		names = append(names, fmt.Sprintf("disk %d", disk+1))
	}
	return names
}

// picture draws the run up to the present event, with some events marked.
func (r *Run) picture(marked []int) Picture {
	c, now := r.chart(), r.At()
	last := c.of[now]
	first := max(1, last-mostColumns)
	p := Picture{Name: r.name, Lanes: r.lanes(), Dense: c.dense()}
	p.Now = tenths(max(c.columns[last].right, c.columns[last].x+columnWidth/2))
	for n := first; n <= last; n++ {
		o := &c.columns[n]
		rows := c.rows(o)
		p.Columns = append(p.Columns, Column{
			Event: min(o.last, now), X: tenths(o.x), Lane: o.lane, Shape: o.shape, Down: o.down || p.Dense,
			Notes: c.shown(rows[-2]), Sent: c.shown(slices.Concat(rows[-1], rows[1])),
			Folded: o.first - c.columns[n-1].last - 1,
			Marked: slices.ContainsFunc(marked, func(event int) bool {
				return event <= now && c.of[event] == n
			}),
		})
	}
	for n, a := range c.arrows {
		if a.end <= now && c.of[a.end] >= first {
			p.Arrows = append(p.Arrows,
				Arrow{
					fmt.Sprint("arrow ", n), c.x(a.begin), c.x(a.end), a.from, a.to, a.kind, a.fate,
					c.valueOf(a.text, a.begin),
				})
		}
	}
	for n, s := range c.spans {
		if s.begin > now || s.inner || !s.lasts(now) && c.of[s.end] < first {
			continue
		}
		bar := Bar{n, c.x(s.begin), p.Now, int(s.process), int(s.to), s.kind}
		if !s.lasts(now) {
			if bar.End = c.x(s.end); s.lost {
				bar.Kind = "unsynced"
			}
		}
		p.Bars = append(p.Bars, bar)
	}
	return p
}

// x is the place of an event. A folded one is between two columns.
func (c *chart) x(event int) float64 {
	o := &c.columns[c.of[event]]
	if event > o.last {
		return tenths(o.x + columnWidth/2)
	}
	return tenths(o.x)
}

func tenths(x float64) float64 { return math.Round(x*10) / 10 }

func (c *chart) shown(labels []label) (all []Label) {
	for n, l := range labels {
		switch {
		case l.event > c.run.At(), slices.Contains(all, Label{c.say(l.text), l.kind}):
		case n == mostLabels-1 && len(labels) > mostLabels:
			return append(all, Label{"…", "other"})
		default:
			all = append(all, Label{c.say(l.text), l.kind})
		}
	}
	return all
}

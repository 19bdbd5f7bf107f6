package draw

import (
	"slices"
	"strings"

	"paxon/sim/tell"
)

// label is a text that belongs to a place on the line of a lane.
type label struct {
	text  string
	style string // A class of the style sheet.
}

// block is the labels of one lane and column on one side of the line.
type block struct {
	lane, column int
	above        bool
	lines        []label
	width        float64
	track        int // Of the outermost line, from the line of the lane outwards, from 0.
}

// add adds a label, unless the block has it. If the block has its most lines, the last one grows.
// A limit of 0 is none.
func (b *block) add(l label, most int) {
	if slices.Contains(b.lines, l) {
		return
	}
	if most > 0 && len(b.lines) == most {
		l = label{tell.Shorten(b.lines[most-1].text+" · "+l.text, maxLabel*3/2), "call"}
		b.lines = b.lines[:most-1]
	}
	b.lines = append(b.lines, l)
	b.width = max(b.width, textWidth(l.text)+labelGap)
}

// blockKey tells blocks apart.
type blockKey struct {
	lane, column int
	above        bool
}

// labels gives all labels of a scene, by column.
func (c *scene) labels() [][]*block {
	byColumn := make([][]*block, len(c.columns))
	if c.options.Compact {
		return byColumn
	}
	blocks := map[blockKey]*block{}
	add := func(lane, column int, above bool, l label) {
		if column < 0 || column >= len(c.columns) {
			return
		}
		above = above || c.density.oneSide
		key := blockKey{lane, column, above}
		b := blocks[key]
		if b == nil {
			b = &block{lane: lane, column: column, above: above}
			blocks[key] = b
			byColumn[column] = append(byColumn[column], b)
		}
		b.add(label{c.say(l.text), l.style}, c.density.tracks)
	}
	groups := c.groups()
	arrows := map[[2]int]bool{} // By lane and column: whether one goes down.
	for _, g := range groups {
		arrows[[2]int{g.lane, g.column}] = arrows[[2]int{g.lane, g.column}] || g.above
	}
	for _, m := range c.marks {
		lane, column := c.laneOf(m.process), c.column(m.at)
		above, sends := arrows[[2]int{lane, column}]
		if !sends {
			above = m.shape == broadcastMark
		}
		add(lane, column, above, label{c.markLabel(m), m.shape.style()})
	}
	for _, g := range groups {
		add(g.lane, g.column, g.above, label{g.text, g.style})
	}
	for _, m := range c.messages {
		if len(m.arrivals) > 0 && m.arrivals[0].ignored != "" { // The others are drawn as copies.
			lane := c.laneOf(m.to)
			add(lane, c.column(m.arrivals[0].at), lane < c.laneOf(m.from),
				label{tell.Name(m.text) + " " + m.arrivals[0].ignored, "text-ignored"})
		}
	}
	return byColumn
}

// group is messages of one text that a process sends at a time, to processes or to disks.
type group struct {
	lane, column int
	text, style  string
	above        bool // Its label is above the line: an arrow goes down.
}

// groups finds them, in the order in which they are sent.
func (c *scene) groups() []*group {
	type key struct {
		lane, column int
		text         string
	}
	found := map[key]*group{}
	var all []*group
	add := func(from, to, column int, text, style string) {
		k := key{from, column, c.options.Words.Say(text)}
		plain, _, _ := strings.Cut(k.text, ": ")
		g, same := found[k], found[key{from, column, plain}]
		// In Lamport's words, a VOTE with its value takes over the label of the ackWRITE.
		if g == nil && same != nil && !strings.Contains(same.text, ": ") {
			g, found[k], same.text = same, same, text
		}
		if g == nil {
			g = &group{lane: from, column: column, text: text, style: style}
			found[k] = g
			all = append(all, g)
		}
		g.above = g.above || to >= from
	}
	for _, m := range c.messages {
		add(c.laneOf(m.from), c.laneOf(m.to), c.column(m.sent), c.brief(m.text), "text-"+m.class())
	}
	for _, u := range c.puts {
		if u.disk != 0 {
			text := strings.NewReplacer("read=", "", "written=", "").Replace(c.brief(u.text))
			add(c.laneOf(u.process), len(c.lanes), c.column(u.begin), text, "text-store")
		}
	}
	return all
}

// tracks are the rows beside the line of a lane, from the line outwards: where the last label of
// each ends.
type tracks []float64

// free is where a block of some lines can begin at the earliest, from x on.
func (t *tracks) free(x float64, lines int) float64 {
	for i := range min(lines, len(*t)) {
		x = max(x, (*t)[i])
	}
	return x
}

// place puts a block at x, as far out as it can go with nothing between it and the line. So the nearer
// tracks stay free for the next blocks.
func (t *tracks) place(x float64, b *block, most int) {
	outermost := max(most, len(b.lines))
	for len(*t) < outermost {
		*t = append(*t, 0)
	}
	reach := 0
	for reach < outermost && (*t)[reach] <= x {
		reach++
	}
	b.track = max(reach, len(b.lines)) - 1
	for i := range b.lines {
		(*t)[b.track-i] = x + b.width
	}
}

// settle moves blocks as near to the line as possible. They are those on one side of a lane in a strip, in
// order. Each stays outside of the later ones that begin before it ends.
func settle(blocks []*block, x []float64) {
	for i, b := range slices.Backward(blocks) {
		nearest := 0
		for _, o := range blocks[i+1:] {
			if x[o.column] >= x[b.column]+b.width {
				break
			}
			nearest = max(nearest, o.track+1)
		}
		b.track = nearest + len(b.lines) - 1
	}
}

package draw

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	sameTime = "+0" // The label of a column that has the time of the one before.
	timeUnit = " ms"
	stampGap = 6.0
)

// stamp is the time of a column as text.
type stamp struct {
	text   string
	needed bool // The axis must show it, because an operation aborts at that time.
}

// milliseconds writes a time for people, with as many decimals as times differ in.
func milliseconds(t time.Duration, decimals int) string {
	return strconv.FormatFloat(float64(t)/float64(time.Millisecond), 'f', decimals, 64)
}

// decimals is how many decimals of a millisecond times need.
func (c *scene) decimals() int {
	const most = 3
	for d, unit := 0, time.Millisecond; d < most; d, unit = d+1, unit/10 {
		if !slices.ContainsFunc(c.columns, func(t time.Duration) bool { return t%unit != 0 }) {
			return d
		}
	}
	return most - 1 // Simulated times are random to the nanosecond; more says nothing.
}

// arrangeStamps gives different times different texts, and keeps room for the needed ones.
func (l *layout) arrangeStamps() {
	times, usual := slices.Compact(slices.Clone(l.columns)), l.decimals()
	widest := 0.0
	for _, t := range l.columns {
		i, _ := slices.BinarySearch(times, t)
		decimals, near := usual, times[max(i-1, 0):min(i+2, len(times))]
		for decimals < 6 && slices.ContainsFunc(near, func(o time.Duration) bool {
			return o != t && milliseconds(o, decimals) == milliseconds(t, decimals)
		}) {
			decimals++
		}
		text := milliseconds(t, decimals)
		l.stamps, widest = append(l.stamps, stamp{text: text}), max(widest, textWidth(text+timeUnit)+stampGap)
	}
	for _, i := range l.intervals {
		if strings.HasPrefix(i.outcome, "abort") && i.end < len(l.columns) {
			l.stamps[i.end].needed = true
			l.stamps[slices.Index(l.columns, l.columns[i.end])].needed = true
		}
	}
	before := 0
	for i, s := range l.stamps {
		if s.needed {
			l.gap(before, i, widest, widest)
			before = i
		}
	}
}

// axis marks the columns. It writes the needed times, and as many others as there is room for.
func (d pen) axis() {
	limit := math.Inf(1) // The left end of the text to the right.
	first := d.stamps[d.strip.first].text + timeUnit
	taken := func(i int) bool { // By a needed text to the left.
		for j := i - 1; j > d.strip.first && d.x[i]-d.x[j] < 3*timeRoom; j-- {
			if d.stamps[j].needed {
				return d.x[i] < d.x[j]+textWidth(d.stamps[j].text)+stampGap
			}
		}
		return d.x[i] < d.x[d.strip.first]+textWidth(first)+stampGap
	}
	for i := d.strip.last; i >= d.strip.first; i-- {
		x, s := d.x[i], d.stamps[i]
		at := x
		switch {
		case i == d.strip.first:
			s, at = stamp{first, true}, min(x, limit-textWidth(first)-stampGap)
		case d.columns[i] == d.columns[i-1] && s.needed:
			s.text = sameTime
		case d.columns[i] == d.columns[i-1]:
			continue
		}
		reach := 5.5
		if s.needed || x+textWidth(s.text)+stampGap <= limit && !taken(i) {
			d.text("time", "start", at-2, 8, s.text)
			d.line("grid", x, axisHeight, x, d.bottom)
			limit, reach = x, 3
		}
		d.line("tick", x, 11, x, 11+reach)
	}
}

package figures

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// short is the name of a chart as the claims have it.
func (c Chart) short() string {
	return strings.TrimSuffix(strings.TrimPrefix(c.Name, "figure"), "-"+string(c.Scale))
}

// line returns the line with one of some names. The scales name some lines differently.
func (c Chart) line(names ...string) Line {
	i := slices.IndexFunc(c.Lines, func(l Line) bool { return slices.Contains(names, l.Name) })
	return c.Lines[i]
}

func (l Line) first() Point { return l.Points[0] }
func (l Line) last() Point  { return l.Points[len(l.Points)-1] }

// over is how many times as much a line has as another one, at the place where it is least and where it is
// most.
func (l Line) over(other Line) (least, most float64) {
	least = math.Inf(1)
	for i, p := range l.Points {
		times := p.Median / other.Points[i].Median
		least, most = min(least, times), max(most, times)
	}
	return least, most
}

// peak is the highest point.
func (l Line) peak() Point {
	return slices.MaxFunc(l.Points, func(a, b Point) int { return cmp.Compare(a.Median, b.Median) })
}

// after is what remains of the peak at three times its rate, or at the highest rate.
func (l Line) after() (share float64) {
	const times = 3
	peak := l.peak()
	for _, p := range l.Points {
		if p.X >= peak.X {
			share = p.Median / peak.Median
		}
		if p.X >= times*peak.X {
			break
		}
	}
	return share
}

// processes is how many a point has.
func (p Point) processes() int {
	switch {
	case p.Simulated != nil:
		return p.Simulated.Processes
	case p.Measured != nil:
		return p.Measured.Processes
	}
	return 1
}

// times is a range of ratios in words.
func times(least, most float64) string {
	if from, to := fmt.Sprintf("%.3g", least), fmt.Sprintf("%.3g", most); from != to {
		return from + " to " + to + " times"
	}
	return fmt.Sprintf("%.3g times", least)
}

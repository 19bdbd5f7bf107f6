package machines

import (
	"fmt"
	"strings"

	"paxon/bench"
)

// figure names a quantity of a system at a point.
type figure struct {
	system string
	point  any
	name   string
}

// figures has the results of a row.
type figures map[figure]series

func (f figures) of(system string, point any, name string) series {
	return f[figure{system, point, name}]
}

// series has one value for each round.
type series []float64

func (s series) median() float64 { return bench.SpreadOf(s).Median }
func (s series) String() string  { return bench.SpreadOf(s).Text(3) }

func (s series) sum() (sum int) {
	for _, v := range s {
		sum += int(v)
	}
	return sum
}

// over returns the ratio within each round (BM4).
func (s series) over(other series) series {
	ratios := make(series, len(s))
	for i := range s {
		ratios[i] = s[i] / other[i]
	}
	return ratios
}

// head begins a Markdown table. The columns are separated by bars.
func head(title, columns string) *markdown {
	m := &markdown{}
	fmt.Fprintf(&m.Builder, "\n### %s\n\n| %s |\n|%s\n", title, columns,
		strings.Repeat(" --- |", strings.Count(columns, "|")+1))
	return m
}

type markdown struct{ strings.Builder }

func (m *markdown) line(cells ...any) {
	for _, c := range cells {
		fmt.Fprintf(&m.Builder, "| %v ", c)
	}
	m.WriteString("|\n")
}

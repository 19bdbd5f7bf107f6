package figures

import (
	"fmt"
	"slices"
	"strings"
)

// Scale says where a figure is measured.
type Scale string

// The scales.
const (
	Paper   Scale = "paper"   // In virtual time, on machines like those of the paper.
	Machine Scale = "machine" // On this machine, with real processes.
)

// Figure is one of the paper's figures, which can be measured at both scales.
type Figure struct {
	Name   string // "23a", for example.
	charts func(Scale) []Chart
	// by makes the charts for other numbers of processes. Nil if the figure does not have them along X.
	by func(s Scale, processes []int) []Chart
}

// all returns every figure, in the order of the paper.
func all() []Figure {
	return []Figure{
		byNumber("23a", figure23a),
		byNumber("23b", figure23b),
		{Name: "24", charts: figure24},
		{Name: "25", charts: figure25},
		byNumber("26a", func(s Scale, n []int) []Chart { return figure26(s, n, true) }),
		byNumber("26b", func(s Scale, n []int) []Chart { return figure26(s, n, false) }),
		{Name: "27", charts: figure27},
	}
}

// byNumber is a figure with the number of processes along X.
func byNumber(name string, charts func(s Scale, processes []int) []Chart) Figure {
	return Figure{
		Name: name, by: charts, charts: func(s Scale) []Chart { return charts(s, processes(s)) },
	}
}

// With returns the figure with other numbers of processes along X. It is false if X is something else.
func (f Figure) With(processes []int) (Figure, bool) {
	if f.by == nil {
		return f, false
	}
	charts := f.by
	f.charts = func(s Scale) []Chart { return charts(s, processes) }
	return f, true
}

// Names lists the figures.
func Names() []string {
	var names []string
	for _, f := range all() {
		names = append(names, f.Name)
	}
	return names
}

// ByName returns the figure of a name, or all for "all".
func ByName(name string) ([]Figure, error) {
	if name == "all" {
		return all(), nil
	}
	all := all()
	i := slices.IndexFunc(all, func(f Figure) bool { return f.Name == name })
	if i < 0 {
		return nil, fmt.Errorf("figure %q: expected all or one of %s", name, strings.Join(Names(), ", "))
	}
	return all[i : i+1], nil
}

package figures

import (
	"fmt"
	"slices"
	"strings"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Left says what a chart lacks of a variant: all of it, a line, or the points at some numbers of processes.
type Left struct {
	Chart     string // Its name, with the scale.
	Variant   string
	Line      string // That is missing. Otherwise "".
	Processes []int  // Where points are missing. Otherwise nil.
	Nowhere   bool   // None of the charts has anything of the variant.
	Reason    error
}

// What names the part that is missing.
func (l Left) What() string {
	switch {
	case l.Line != "":
		return fmt.Sprintf("the line %q", l.Line)
	case l.Processes != nil:
		numbers := strings.Trim(strings.ReplaceAll(fmt.Sprint(l.Processes), " ", ", "), "[]")
		return l.Variant + " with " + numbers + " processes"
	}
	return l.Variant
}

// crowdedError reports more lines than a picture can tell apart.
type crowdedError struct {
	Chart       string
	Lines, Each int // Without variants, and for each of them.
}

func (e *crowdedError) Error() string {
	return fmt.Sprintf("%s has %d lines, and %d more for each variant: expected up to %d variants, because "+
		"a picture has up to %d lines", e.Chart, e.Lines, e.Each, (looks-e.Lines)/e.Each, looks)
}

// Beside returns figures that also have lines for variants of a catalog, under the conditions of fast Paxos.
// The second result tells what the charts lack, because a variant cannot have these conditions. The error is
// a *crowdedError.
func Beside(
	figures []Figure, scales []Scale, variants []seasons.Variant, of *catalog.Catalog,
) (with []Figure, left []Left, err error) {
	drawn := map[string]bool{}
	for _, f := range figures {
		charts := map[Scale][]chart{}
		for _, s := range scales {
			for _, c := range f.charts(s) {
				e := extended{chart: c, paper: c.lines, name: nameOf(c, s), catalog: of}
				for _, v := range variants {
					found, err := e.add(v)
					if err != nil {
						return nil, nil, err
					}
					drawn[v.Name] = drawn[v.Name] || found
				}
				charts[s] = append(charts[s], e.chart)
				left = append(left, e.left...)
			}
		}
		with = append(with, Figure{Name: f.Name, charts: func(s Scale) []chart { return charts[s] }})
	}
	for i := range left {
		left[i].Nowhere = !drawn[left[i].Variant]
	}
	return with, left, nil
}

// extended is a chart to which lines of variants are added.
type extended struct {
	chart
	paper   []line // Those that it has without variants.
	name    string // With the scale.
	catalog *catalog.Catalog
	left    []Left
}

// add adds the lines of a variant, and reports whether the chart has any.
func (e *extended) add(v seasons.Variant) (drawn bool, err error) {
	var left []Left
	numbers := Left{Chart: e.name, Variant: v.Name}
	for _, of := range e.paper {
		if of.variant == "" {
			continue
		}
		l := line{name: fmt.Sprintf(of.variant, v.Name)}
		if err := of.takes(v); err != nil {
			left = append(left, Left{Chart: e.name, Variant: v.Name, Line: l.name, Reason: err})
			continue
		}
		for _, p := range of.points {
			if err := v.Check(p.processes()); err != nil {
				numbers = numbers.refuse(p.processes(), err)
				continue
			}
			l.points = append(l.points, p.with(v, e.catalog))
		}
		if len(l.points) == 0 {
			continue
		}
		drawn = true
		if slices.ContainsFunc(e.lines, func(other line) bool { return other.same(l, e.catalog) }) {
			continue
		}
		l, ok := l.distinguish(of, e.lines)
		if !ok {
			return drawn, e.crowded()
		}
		e.lines = append(slices.Clip(e.lines), l)
	}
	if !drawn && len(left) > 0 {
		left = []Left{{Chart: e.name, Variant: v.Name, Reason: left[0].Reason}}
	}
	if numbers.Reason != nil {
		left = append(left, numbers)
	}
	e.left = append(e.left, left...)
	return drawn, nil
}

func (e *extended) crowded() error {
	each := 0
	for _, l := range e.paper {
		if l.variant != "" {
			each++
		}
	}
	return &crowdedError{e.name, len(e.paper), each}
}

// refuse notes a number of processes that a variant does not take, with the first reason.
func (l Left) refuse(processes int, reason error) Left {
	if l.Reason == nil {
		l.Reason = reason
	}
	if !slices.Contains(l.Processes, processes) {
		l.Processes = append(l.Processes, processes)
	}
	return l
}

// nameOf is the name of a chart that is measured.
func nameOf(c chart, s Scale) string { return "figure" + c.name + "-" + string(s) }

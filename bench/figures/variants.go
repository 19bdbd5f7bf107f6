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

// Beside returns figures that also have lines for variants of a catalog, under the conditions of fast Paxos.
// The second result tells what the charts lack, because a variant cannot have these conditions. The error
// tells of more lines than a picture can tell apart.
func Beside(
	figures []Figure, scales []Scale, variants []seasons.Variant, of *catalog.Catalog,
) (with []Figure, left []Left, err error) {
	drawn := map[string]bool{}
	for _, f := range figures {
		charts := map[Scale][]Chart{}
		for _, s := range scales {
			for _, c := range f.charts(s) {
				e := extended{Chart: c, paper: c.Lines, name: nameOf(c, s), catalog: of}
				for _, v := range variants {
					found, err := e.add(v)
					if err != nil {
						return nil, nil, err
					}
					drawn[v.Name] = drawn[v.Name] || found
				}
				charts[s] = append(charts[s], e.Chart)
				left = append(left, e.left...)
			}
		}
		with = append(with, Figure{Name: f.Name, charts: func(s Scale) []Chart { return charts[s] }})
	}
	for i := range left {
		left[i].Nowhere = !drawn[left[i].Variant]
	}
	return with, left, nil
}

// extended is a chart to which lines of variants are added.
type extended struct {
	Chart
	paper   []Line // Those that it has without variants.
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
		l := Line{Name: fmt.Sprintf(of.variant, v.Name)}
		if err := of.takes(v); err != nil {
			left = append(left, Left{Chart: e.name, Variant: v.Name, Line: l.Name, Reason: err})
			continue
		}
		for _, p := range of.Points {
			if err := v.Check(p.processes()); err != nil {
				numbers = numbers.refuse(p.processes(), err)
				continue
			}
			l.Points = append(l.Points, p.with(v, e.catalog))
		}
		if len(l.Points) == 0 {
			continue
		}
		drawn = true
		if slices.ContainsFunc(e.Lines, func(other Line) bool { return other.same(l, e.catalog) }) {
			continue
		}
		l, ok := l.distinguish(of, e.Lines)
		if !ok {
			return drawn, e.crowded()
		}
		e.Lines = append(slices.Clip(e.Lines), l)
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
	return fmt.Errorf("%s has %d lines, and %d more for each variant: expected up to %d variants, because "+
		"a picture has up to %d lines", e.name, len(e.paper), each, (looks-len(e.paper))/each, looks)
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
func nameOf(c Chart, s Scale) string { return "figure" + c.Name + "-" + string(s) }

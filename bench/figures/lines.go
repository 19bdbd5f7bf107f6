package figures

import (
	"errors"
	"slices"

	"paxon/seasons"
	"paxon/seasons/catalog"
)

// needs says what a line demands of a variant.
type needs int

const (
	nothing  needs = iota
	logs           // Forced logs.
	recovers       // A recovery from forced logs.
)

// takes returns an error if a variant cannot have the conditions of a line.
func (l Line) takes(v seasons.Variant) error {
	at := l.Points[0]
	switch {
	case l.needs == recovers && !v.Recovers:
		return errors.New("a process that crashed never recovers")
	case l.needs != nothing && v.Storage == seasons.None:
		return errors.New("its processes force no logs")
	case at.Simulated != nil && v.Disks:
		return errors.New("its registers are on shared disks, which --scale machine alone has")
	case at.recovered != nil && v.Disks:
		return errors.New("its registers are on shared disks, and not in the logs of its processes")
	case at.Measured != nil && !at.Measured.Fsync && v.Disks:
		return errors.New("its shared disks are always forced")
	}
	return nil
}

// with is the point of another variant under the same conditions.
func (p Point) with(v seasons.Variant, of *catalog.Catalog) Point {
	switch {
	case p.Simulated != nil:
		s := *p.Simulated
		s.Variant, s.Catalog = v.Name, of
		p.Simulated = &s
	case p.Measured != nil:
		m := *p.Measured
		m.Variant, m.Fsync = v.Name, m.Fsync && v.Recovers
		p.Measured = &m
	default:
		r := *p.recovered
		r.variant = &v
		p.recovered = &r
	}
	return p
}

// same reports whether two lines have the same variant under the same conditions.
func (l Line) same(other Line, of *catalog.Catalog) bool {
	return slices.EqualFunc(l.Points, other.Points, func(a, b Point) bool {
		switch {
		case a.Simulated != nil:
			x, y := *a.Simulated, *b.Simulated
			x.Catalog, y.Catalog = nil, nil
			x.Variant, y.Variant = canonical(x.Variant, of), canonical(y.Variant, of)
			return x == y
		case a.Measured != nil:
			x, y := *a.Measured, *b.Measured
			x.Variant, y.Variant = canonical(x.Variant, of), canonical(y.Variant, of)
			return x == y
		}
		return a.recovered.name() == b.recovered.name() && a.recovered.checkpoint == b.recovered.checkpoint
	})
}

// canonical is the name of a variant with its seasons in alphabetical order.
func canonical(variant string, of *catalog.Catalog) string {
	if v, err := of.ByName(variant); err == nil {
		return v.Name
	}
	return variant
}

// looks is how many lines a picture can tell apart: each tone of package plot is solid or dashed.
const (
	tones = 8
	looks = 2 * tones
)

// distinguish gives the line a tone and dashes that no other line has. It prefers the tone of the line of
// fast Paxos under the same conditions.
func (l Line) distinguish(from Line, others []Line) (Line, bool) {
	type look struct {
		tone   int
		dashed bool
	}
	taken := map[look]bool{}
	tone := 1
	for i, o := range others {
		at := look{o.Tone, o.Dashed}
		if at.tone == 0 {
			at.tone = i + 1
		}
		taken[at] = true
		if o.Name == from.Name {
			tone = at.tone
		}
	}
	for _, dashed := range []bool{true, false} {
		for i := range tones {
			at := look{(tone-1+i)%tones + 1, dashed}
			if !taken[at] {
				l.Tone, l.Dashed = at.tone, at.dashed
				return l, true
			}
		}
	}
	return l, false
}

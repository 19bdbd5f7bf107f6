package bench

import (
	"cmp"
	"slices"
	"strings"

	"paxon/internal/tooling/plot"
)

// compared is the picture of a figure with a bar for each point. The point with the most messages a second
// is the first in the pictures of all figures. Each variant, with and without fsync, has a colour and a
// pattern of its own, as far as a picture has enough.
func (r Report) compared(f figure) plot.Picture {
	varying, _ := r.dimensions()
	by := "setting"
	others := slices.DeleteFunc(varying.names(), func(n string) bool {
		return n == "variant" || n == "fsync" || n == "load" && r.oneLoad()
	})
	if len(others) == 0 {
		by = "variant"
	}
	p := plot.Picture{Title: f.title + " by " + by, Conditions: r.sentence(), Y: plot.Axis{Label: f.label}}
	apart := []string{"variant", "fsync"}
	var names []string // In the order of the report, so that a variant has its colour of the other pictures.
	for _, at := range r.Points {
		names = appendNew(names, varying.series(at.Setting, apart))
	}
	if len(names) > mostLines || !slices.Contains(varying.names(), "variant") {
		apart, names = apart[1:], nil
	}
	points := slices.Clone(r.Points)
	slices.SortStableFunc(points, func(a, b Point) int {
		return cmp.Compare(b.PerSecond.Median, a.PerSecond.Median)
	})
	for i, at := range points {
		p.Groups = append(p.Groups, r.settingName(at.Setting, "fsync"))
		name := varying.series(at.Setting, apart)
		names = appendNew(names, name)
		for _, name := range names[len(p.Bars):] {
			p.Bars = append(p.Bars, plot.Bars{Name: name, Values: make([]plot.Value, len(points))})
		}
		p.Bars[slices.Index(names, name)].Values[i] = f.at(at)
	}
	return p
}

// series names a setting by those of the dimensions that are to be told apart. It is "" if none is.
func (ds dimensions) series(s Setting, apart []string) string {
	var parts []string
	for _, d := range ds {
		if slices.Contains(apart, d.name) {
			parts = append(parts, strings.TrimPrefix(d.name+" "+d.of(s), "variant "))
		}
	}
	return strings.Join(parts, ", ")
}

package bench

import (
	"cmp"
	"slices"

	"paxon/bench/plot"
)

// compared is the picture of a figure with a bar for each point. The point with the most messages a second
// is the first in the pictures of all figures. Points with and without fsync have patterns of their own.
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
	points := slices.Clone(r.Points)
	slices.SortStableFunc(points, func(a, b Point) int {
		return cmp.Compare(b.PerSecond.Median, a.PerSecond.Median)
	})
	for i, at := range points {
		p.Groups = append(p.Groups, r.settingName(at.Setting, "fsync"))
		name := "" // All are alike.
		if slices.Contains(varying.names(), "fsync") {
			name = "fsync " + at.fsync()
		}
		series := slices.IndexFunc(p.Bars, func(b plot.Bars) bool { return b.Name == name })
		if series < 0 {
			series = len(p.Bars)
			p.Bars = append(p.Bars, plot.Bars{Name: name, Values: make([]plot.Value, len(points))})
		}
		p.Bars[series].Values[i] = f.at(at)
	}
	return p
}

package stories

import (
	"encoding/base64"
	"html/template"

	"paxon/draw"
	"paxon/teach"
)

// figure is a page of a run's diagram.
type figure struct {
	Variant string
	Step    int // From 1.
	Source  template.URL
}

// figureWidth gives letters of about 6 points on A4 paper.
const figureWidth, figureHeight = 1100, 900

// figures draws the run of a step, as that step leaves it.
func figures(scenes []teach.Scene, step int) (all []figure) {
	r, o := scenes[step].Run, draw.DefaultOptions()
	o.Width, o.Height, o.NoLegend = figureWidth, figureHeight, true
	r.Seek(scenes[step].To)
	pages, _ := draw.Pages(r.Events(), o) // With these options, only an empty run is refused.
	for _, page := range pages {
		source := "data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(page)
		all = append(all, figure{r.Session().Schedule().Variant, step + 1, template.URL(source)})
	}
	return all
}

// wholeRuns draws each run of a story, as its last step leaves it.
func wholeRuns(scenes []teach.Scene) (all []figure) {
	for n, scene := range scenes {
		if n+1 == len(scenes) || scenes[n+1].Run != scene.Run {
			all = append(all, figures(scenes, n)...)
		}
	}
	return all
}

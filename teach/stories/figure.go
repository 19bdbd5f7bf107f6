package stories

import (
	"encoding/base64"
	"html/template"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
	"paxon/teach"
)

// figure is the picture of a step.
type figure struct {
	Step   int // From 1.
	Source template.URL
}

func figureOf(stills []scene.Still, step int) figure {
	svg := base64.StdEncoding.EncodeToString(slide.Picture(stills[step]).SVG())
	return figure{step + 1, template.URL("data:image/svg+xml;base64," + svg)}
}

// wholeRuns draws each run of a story, as its last step leaves it.
func wholeRuns(s teach.Story, stills []scene.Still) (all []figure) {
	leaves := func(order string) bool {
		return strings.HasPrefix(order, "open ") || strings.HasPrefix(order, "fork ")
	}
	for n := range s.Steps {
		if n+1 == len(s.Steps) || slices.ContainsFunc(s.Steps[n+1].Orders, leaves) {
			all = append(all, figureOf(stills, n))
		}
	}
	return all
}

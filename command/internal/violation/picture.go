package violation

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"paxon/draw"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// pictures draws a trace up to a time, 0 for its end, and gives the names of the images.
func pictures(dir string, events []sim.TraceEvent, title string, to time.Duration) ([]string, error) {
	o := draw.DefaultOptions()
	o.Title, o.To, o.Instances = title, to, instances(events)
	o.Width, o.Height = draw.ProjectorWidth, 3*o.Height // Most runs then fit in one file.
	if len(o.Instances) > 0 {
		var only []string
		for _, l := range o.Instances {
			only = append(only, fmt.Sprintf("L%d", l))
		}
		o.Title += " (only " + strings.Join(only, " and ") + ")"
	}
	pages, err := draw.Pages(func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range events {
			if !yield(e, nil) {
				return
			}
		}
	}, o)
	if err != nil {
		return nil, err
	}
	names := draw.PageNames(minimalImage, len(pages))
	for i, name := range names {
		if err := os.WriteFile(filepath.Join(dir, name), pages[i], 0o644); err != nil {
			return nil, err
		}
	}
	return names, nil
}

// instances lists the instances that the violations of a trace are about. It is nil if one is about none.
func instances(events []sim.TraceEvent) (all []register.Instance) {
	for i, e := range events {
		if e.Event == "violation" {
			all = append(all, tell.About(events[:i+1]))
		}
	}
	if slices.Contains(all, 0) {
		return nil
	}
	return slices.Compact(all)
}

package bench

import (
	"context"
	"fmt"
	"strings"

	"paxon/bench/internal/journal"
)

// finished is a repetition as Config.Resume keeps it, with all else that its report needs.
type finished struct {
	Repetition Repetition `json:"repetition"`
	Limits     Limits     `json:"limits"`
	Bandwidths Bandwidths `json:"bandwidths"`
	Conditions Conditions `json:"conditions"`
}

// resume opens the journal, and finds the conditions. A finished run needs none of its hosts.
func (r *run) resume(ctx context.Context, curve *Curve) (err error) {
	r.journal, err = journal.Open(r.Resume, r.Unsaved, map[string]any{
		"build": r.now.Build, "computer": r.now.Host.text(), "duration": r.Duration, "warm-up": r.WarmUp,
		"repeat": r.Repeat, "points": r.settings, "points in full": inFull(r.settings),
		"curve": curve, "flags": r.flags(), "hosts": []any{r.Machines, r.LoadFrom}, "kill": r.Kill,
		"lie": r.Lie, "busy": r.Busy, "messages": r.Messages, "timeline": r.Timeline, "majority": r.Majority,
		"aftermath": r.Aftermath, "suspicion": r.Suspicion, "round trips": r.roundTrips(), "bench": "points",
	})
	if err == nil {
		r.shown, err = journal.Once(r.journal, "conditions", func() (Conditions, error) {
			err := r.others(ctx, &r.now)
			return r.now, err
		})
	}
	return err
}

// inFull is all fields of settings. It leaves out a zero Mix, which the journals of earlier builds lack.
func inFull(settings []Setting) string {
	return strings.ReplaceAll(fmt.Sprintf("%#v", settings), fmt.Sprintf(", Mix:%#v", Mix{}), "")
}

// RecordedSystems returns the other systems of a file of Config.Resume, or none if it cannot be read.
func RecordedSystems(path string) []SystemInfo {
	f, _ := journal.Open(path, nil, nil)
	defer f.Close()
	c, _, _ := journal.Saved[Others](f, "conditions")
	return c.Systems
}

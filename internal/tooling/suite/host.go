package suite

import (
	"strings"
	"time"

	"paxon/explore"
	"paxon/internal/logtail"
	"paxon/seasons"
	"paxon/sim"
)

// Host completes the host of a part that runs without a variant: see seasons.Variant.Needs.
func Host(h seasons.Host) seasons.Host {
	return seasons.Variant{Storage: seasons.Stable, Disks: true}.Needs(h)
}

// loggedIn replays a schedule that Run has found, and returns its last lines of Host.Log.
func loggedIn(c explore.Config, schedule []string) *logtail.Tail {
	tail := new(logtail.Tail)
	trace := sim.TraceTo(func(e sim.TraceEvent) {
		line, logged := strings.CutPrefix(e.Text, logtail.Prefix)
		if logged && e.Event == "fact" {
			tail.Add(time.Duration(e.Nanoseconds), e.Process, line)
		}
	})
	// A part that is not deterministic may leave the schedule. The failure then has the lines up to there.
	_, _ = explore.Replay(repeatable(c), schedule, trace)
	return tail
}

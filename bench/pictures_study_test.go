package bench

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/plot"
)

func TestATimelineWithoutLatenciesHasNoPictureOfThem(t *testing.T) {
	silent := Repetition{Detail: &Detail{Timeline: []Instant{{}, {From: 1}}}}
	r := Report{Points: []Point{{Repetitions: []Repetition{silent}}}}
	all := map[string]plot.Picture{}
	r.addStudies(all)
	require.Contains(t, all, "timeline")
	require.NotContains(t, all, "timeline-p99")
}

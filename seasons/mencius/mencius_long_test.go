//go:build long

package mencius_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/seasons"
	"paxon/seasons/internal/seasontest"
	"paxon/seasons/mencius"
)

func TestSuites(t *testing.T) { seasontest.Conforms(t, "mencius", 3) }

// Trap M10. A read quorum lacks a skipped instance, so a survey ends before the deliveries that follow it.
func TestSM3NeedsTheOrder(t *testing.T) {
	a := conformance.Assumptions{Processes: 3, Seeds: 30, Layers: []string{conformance.Seeds}}
	sound := seasontest.Variant(t, "mencius")
	require.False(t, sound.Surveyable())
	require.NoError(t, surveytest.Check(survey.With(sound), a))

	surveyed := seasons.KeepSurveys(mencius.Season().Apply)(seasons.Paxos())
	require.ErrorContains(t, surveytest.Check(survey.With(surveyed), a), "SM3")
}

//go:build long

package tobtest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/seasons/catalog"
)

type logged struct {
	*testing.T
	text string
}

func (l *logged) Log(args ...any) { l.text += fmt.Sprintln(args...) }

func TestTheDefaultsFirstSearchCompletes(t *testing.T) {
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	notes := func(states int) string {
		a, report, log := Assumed(v, 3), &conformance.Report{}, &logged{T: t}
		a.Schedules = states
		exhaustive(v, a, report)
		report.Tell(log)
		return log.text
	}
	require.Contains(t, notes(100), "plan 1: the search is not complete: cut at 100 states")
	require.NotContains(t, notes(0), "plan 1: the search is not complete",
		"raise mostStates, and the comments that give its value")
}

package survey_test

import (
	"flag"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob"
)

var seeds = flag.Int("seeds", 3, "random runs of each composition, for each number of processes")

func variant(t testing.TB, name string) seasons.Variant {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	return v
}

// foreign wraps the broadcast as a program's own season may, without any promise.
func foreign(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB { return broadcast(h, parts) }
	return v
}

func check(t *testing.T, v seasons.Variant) {
	t.Helper()
	t.Run(v.Name, func(t *testing.T) {
		t.Parallel()
		layers := []string{conformance.Seeds, conformance.Script}
		for n := v.Roles.Processes(3); n <= v.Roles.Processes(5); n++ {
			if v.Check(n) == nil {
				a := conformance.Assumptions{Processes: n, Seeds: *seeds, FirstSeed: uint64(n) << 32}
				a.Layers, layers = layers, layers[:1]
				require.NoError(t, surveytest.Check(survey.With(v), a), "%d processes", n)
			}
		}
		require.Len(t, layers, 1, "no number of processes fits")
	})
}

func TestSM3OfTheDefault(t *testing.T) {
	check(t, variant(t, catalog.Default))
	check(t, variant(t, "lease=20ms"))
}

func TestSM3ByOrder(t *testing.T) {
	for name := range strings.FieldsSeq("fall+spring winter summer fast generalized") {
		check(t, foreign(variant(t, name)))
	}
}

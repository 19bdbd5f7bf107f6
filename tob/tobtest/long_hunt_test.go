//go:build hunt

package tobtest_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/coded"
	"paxon/examples/epaxos"
	"paxon/examples/phi"
	"paxon/examples/preferred"
	"paxon/examples/quepaxa"
	"paxon/examples/stubborn"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/tob/tobtest"
)

// fewest is the smallest number of processes, from three on, that a variant takes.
func fewest(t *testing.T, v seasons.Variant) int {
	t.Helper()
	n := 3
	for n < 9 && v.Check(n) != nil {
		n++
	}
	require.NoError(t, v.Check(n))
	return n
}

func TestListedVariantsPassTheLongRun(t *testing.T) {
	for _, e := range slices.Concat(catalog.Variants(), catalog.Family()) {
		passesTheLongRun(t, e.Name, e.Variant, tobtest.Assumed(e.Variant, fewest(t, e.Variant)))
	}
}

// The other examples do the long run in their own tests.
func TestExamplesPassTheLongRun(t *testing.T) {
	code, err := coded.Season(2)
	require.NoError(t, err)
	known, err := catalog.New(code, epaxos.Season(), phi.Season(), quepaxa.Season(), stubborn.Season())
	require.NoError(t, err)
	for _, name := range []string{"coded", "epaxos", "epaxos=total", "phi", "quepaxa", "stubborn"} {
		v, err := known.ByName(name)
		require.NoError(t, err)
		passesTheLongRun(t, name, v, tobtest.Assumed(v, fewest(t, v)))
	}
}

func TestEachOrderOfLeadersConforms(t *testing.T) {
	for _, order := range [][]process.ID{{1, 2, 3}, {1, 3, 2}, {2, 1, 3}, {2, 3, 1}, {3, 1, 2}, {3, 2, 1}} {
		t.Run(fmt.Sprint(order), func(t *testing.T) {
			v, err := seasons.Compose(preferred.Season(order...), fall.Season(), spring.Season())
			require.NoError(t, err)
			tobtest.Run(t, func() seasons.Variant { return v }, tobtest.Assumed(v, 3))
		})
	}
}

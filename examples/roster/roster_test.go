package roster

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

// short is a duration that ends often in a random run.
const short = 20 * time.Millisecond

func compose(t *testing.T, d time.Duration) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(Season(d), fall.Season(), spring.Season())
	require.NoError(t, err)
	return v
}

func TestRuns(t *testing.T) { runs(t, 3, 5) }

// runs wants no violation in the broadcast or in the reads, with the scripts and the first seeds.
func runs(t *testing.T, processes, seeds int) {
	t.Helper()
	for _, d := range []time.Duration{short, Default} {
		v := compose(t, d)
		for seed := range uint64(seeds) {
			r := sim.Run(sim.UsualConfig(v, processes), seed, nil)
			require.Nil(t, r.Violation, "%v, seed %d", d, seed)
		}
		a := conformance.Assumptions{Processes: processes, Seeds: seeds}
		require.NoError(t, surveytest.Check(survey.With(v), a), d)
	}
}

func TestRefused(t *testing.T) {
	require.ErrorContains(t, compose(t, 0).Check(3), "expected at least 10ms")
}

// The third of three real processes has voted for a write, whose decision is still on its way.
func TestAReadWaitsOnlyForItsKey(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const oneWay = 50 * time.Millisecond
		v := compose(t, Default)
		c := nodetest.New(t, nodetest.Config{Composition: &v})
		require.EqualValues(t, 1, c.AwaitLeader())
		<-time.After(Default) // Virtual time.
		for _, p := range []process.ID{1, 2} {
			c.Delay(p, 3, oneWay)
		}
		at := c.Broadcast(1, []byte("write a 1"))

		began := time.Now()
		require.NoError(t, c.Node(3).AwaitKey(t.Context(), "b"))
		require.Zero(t, time.Since(began))
		_, next := c.Node(3).Bounds()
		require.Equal(t, at.Instance, next)

		require.NoError(t, c.Node(3).AwaitKey(t.Context(), "a"))
		_, next = c.Node(3).Bounds()
		require.Greater(t, next, at.Instance)

		c.Kill(3)
		c.AwaitDelivered(c.Broadcast(1, []byte("write a 2")))
	})
}

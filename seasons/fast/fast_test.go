package fast_test

import (
	"bytes"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/fast"
	"paxon/seasons/internal/seasontest"
	"paxon/sim"
	"paxon/sim/costs"
)

func TestBriefConformance(t *testing.T) { seasontest.ConformsBriefly(t, "fast", 4) }

func TestNames(t *testing.T) {
	require.Equal(t, "fast", seasontest.Variant(t, "fast=coordinated").Name)
	_, err := catalog.ByName("fast=slow")
	require.ErrorContains(t, err, "expected coordinated, uncoordinated or phase1")
}

func TestRandomRunsTakeEveryPath(t *testing.T) {
	const coordinated, uncoordinated = `learns\(L\d+,0\.p[1-9]`, `learns\(L\d+,0\.p0\.2`
	for name, recovery := range map[string]string{
		"fast": coordinated, "fast+roles=c.c.p.a.a.a.a.l": coordinated,
		"fast=uncoordinated": uncoordinated, "fast=uncoordinated+roles=c.c.p.a.a.a.a.l": uncoordinated,
	} {
		v := seasontest.Variant(t, name)
		c := sim.DefaultConfig(v, v.Roles.Processes(4))
		c.Broadcasts = 100
		missing := []string{
			`learns\(L\d+,0\.p0\.1`, recovery, `ackREAD\(L\d+,[^,]+,0\.p0\.1`, `ANY\(#\d+,closed`, `FORWARD`,
		}
		for seed := uint64(0); seed < 50 && len(missing) > 0; seed++ {
			var trace bytes.Buffer
			require.Nil(t, sim.Run(c, seed, sim.NewTrace(&trace)).Violation)
			missing = slices.DeleteFunc(missing, func(path string) bool {
				return regexp.MustCompile(path).Match(trace.Bytes())
			})
		}
		require.Empty(t, missing, name)
	}
}

// rivalled is an acceptor that gets a greater value just before each offer.
type rivalled struct{ seasons.Receiver[fast.Message] }

func (r rivalled) Receive(from process.ID, m fast.Message) bool {
	if offer, ok := m.(fast.Offer); ok {
		r.Receiver.Receive(from, fast.Offer{Instance: offer.Instance, Value: register.Value{0xff}})
	}
	return r.Receiver.Receive(from, m)
}

// colliding makes every offer collide with a rival that p3 and p4 vote for, and that loses.
func colliding(v seasons.Variant) seasons.Variant {
	last := len(v.Own) - 1
	part, _ := v.Own[last].(seasons.OwnPart[fast.Message])
	sound := part.New
	part.New = func(h seasons.Host, net retransmit.Net[fast.Message]) seasons.Receiver[fast.Message] {
		if net.Self() == 3 || net.Self() == 4 {
			return rivalled{sound(h, net)}
		}
		return sound(h, net)
	}
	v.Own[last] = part
	return v
}

func TestCosts(t *testing.T) {
	for n := 4; n <= 5; n++ {
		for _, row := range []struct {
			variant             seasons.Variant
			steps, fsyncs, more int
		}{
			{seasontest.Variant(t, "fast"), 2, 1, 0},
			{colliding(seasontest.Variant(t, "fast")), 4, 2, n*n - 1},
			{colliding(seasontest.Variant(t, "fast=uncoordinated")), 3, 2, n * (n - 1)},
			{colliding(seasontest.Variant(t, "fast=phase1")), 6, 3, (n + 3) * (n - 1)},
		} {
			for _, leader := range []bool{true, false} {
				config := costs.Config{Variant: row.variant, Processes: n, Window: 1, Leader: leader}
				c, err := costs.Count(config)
				require.NoError(t, err, row.variant.Name)
				require.Equal(t, costs.Path{Steps: row.steps, Forced: row.fsyncs}, c.Delivery)
				require.EqualValues(t, n*n-1+row.more, c.Messages, row.variant.Name)
				require.EqualValues(t, n*row.fsyncs, c.Forced, row.variant.Name)
			}
		}
	}
}

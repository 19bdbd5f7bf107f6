package sim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

type knock struct{}

type stranger struct{}

func (stranger) Receive(process.ID, knock) bool { return true }
func (stranger) Restarted(process.ID)           {}

func claimsEditable(t *testing.T, change func(v *seasons.Variant)) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(seasons.Season{
		Name: "own", Editable: true, Registers: true,
		Apply: func(v seasons.Variant) seasons.Variant {
			change(&v)
			return v
		},
	})
	require.NoError(t, err)
	return v
}

func TestNoLinkToAFutureMember(t *testing.T) {
	run := func(careful bool) sim.Result {
		c := sim.UsualConfig(claimsEditable(t, func(v *seasons.Variant) {
			v.Own = []seasons.Own{seasons.OwnPart[knock]{
				Name: "own", Messages: []knock{{}},
				New: func(h seasons.Host, net retransmit.Net[knock]) seasons.Receiver[knock] {
					h.Clock.After(time.Microsecond, func() {
						if net.Self() == 1 && (!careful || h.Linked(4)) {
							net.Send(4, knock{})
						}
					})
					return stranger{}
				},
			}}
		}), 3)
		require.True(t, c.Edited(2))
		return sim.Run(c, 2, nil)
	}
	require.ErrorContains(t, run(false).Violation, "p1 has no link to p4")
	require.Nil(t, run(true).Violation)
}

func TestQuorumRuleMustKnowNewcomers(t *testing.T) {
	votes := []int{1, 1, 1}
	v := claimsEditable(t, func(v *seasons.Variant) {
		v.Enough = func(_ bool, _, acked []process.ID) bool {
			sum := 0
			for _, p := range acked {
				sum += votes[p-1]
			}
			return sum >= 2
		}
	})
	require.ErrorContains(t, sim.Run(sim.DefaultConfig(v, 3), 0, nil).Violation, "the members [p1 p2 p4]")
	v.Fixed = "its votes are those of the founders"
	require.Nil(t, sim.Run(sim.DefaultConfig(v, 3), 0, nil).Violation)
}

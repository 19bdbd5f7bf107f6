//go:build long

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// TestMembersMustAgree says why processes with other members are refused (package node/storage, agreed.json).
// From some instance on the copies are at other processes. As long as all know it there is no harm. If some
// hear of it four instances later, what was committed is lost.
func TestMembersMustAgree(t *testing.T) {
	for _, name := range []string{"spring", "fall+spring"} {
		v, err := catalog.ByName(name)
		require.NoError(t, err)
		for seed := range uint64(50) {
			require.Nil(t, sim.Run(sim.DefaultConfig(moved(v, seed, 0), 6), seed, nil).Violation, seed)
		}
		found := false
		for seed := uint64(0); seed < 1000 && !found; seed++ {
			fallen := sim.Run(sim.DefaultConfig(moved(v, seed, 4), 6), seed, nil).Violation
			if found = fallen != nil; found {
				require.NotEqual(t, sim.NoPanic, fallen.Property, fallen.Detail)
			}
		}
		require.True(t, found, "%s: two lists of members do no harm", name)
	}
}

// moved is a variant with copies at p1 to p3 before some instance, and at p4 to p6 from it on. For processes
// with odd numbers it is so many instances later.
func moved(v seasons.Variant, seed uint64, lag register.Instance) seasons.Variant {
	from := register.Instance(2 + seed%40)
	registers := v.Registers
	v.Faulty = func(int) int { return 1 }
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		c.Members = func(l register.Instance) []process.ID {
			if l < from || h.Net.Self()%2 == 1 && l < from+lag {
				return []process.ID{1, 2, 3}
			}
			return []process.ID{4, 5, 6}
		}
		return registers(h, net, c)
	}
	return v
}

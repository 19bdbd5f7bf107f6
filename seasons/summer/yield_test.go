package summer_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

// unmounted is the disks of a process, which loses the first of them for good at some time.
type unmounted struct {
	process.Disks[register.Copy]
	clock process.Monotonic
	from  time.Duration
	lost  int
}

func (u unmounted) Fails(disk int) bool { return disk < u.lost && u.clock.Now() >= u.from }

func (u unmounted) Write(disk int, key uint64, b register.Copy, done func()) func() {
	if u.Fails(disk) {
		return func() {}
	}
	return u.Disks.Write(disk, key, b, done)
}

func (u unmounted) Read(disk int, key uint64, done func([]process.Block[register.Copy])) func() {
	if u.Fails(disk) {
		return func() {}
	}
	return u.Disks.Read(disk, key, done)
}

// runUnmounted is a random run in which p1 and p2 lose two of three disks, and p3 loses one. With Spring, p3
// then needs the vote of a process without disks.
func runUnmounted(t *testing.T, variant string, seed uint64, diagnosed bool) sim.Result {
	t.Helper()
	v, err := catalog.ByName(variant)
	require.NoError(t, err)
	registers := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		from := time.Duration(seed%10*uint64(net.Self())) * 10 * time.Millisecond
		h.Disks = unmounted{h.Disks, h.Clock.(process.Monotonic), from, []int{2, 2, 1}[net.Self()-1]}
		if !diagnosed {
			h.Disks = struct{ process.Disks[register.Copy] }{h.Disks}
		}
		return registers(h, net, c)
	}
	c := sim.UsualConfig(v, 3)
	c.Faults, c.Edits = sim.Faults{Loss: true, Delay: true, Duplicates: true, Partitions: true}, 0
	c.Links = sim.OrderedLinks // Thin runs demand a steady leader, and do not know this fault.
	return sim.Run(c, seed, nil)
}

func TestAProcessWithoutItsDisksGivesUpTheLead(t *testing.T) {
	for _, variant := range []string{"summer", "fall+summer", "spring+summer"} {
		for seed := range uint64(20) {
			require.Nil(t, runUnmounted(t, variant, seed, true).Violation, "%s, seed %d", variant, seed)
		}
		require.True(t, slices.ContainsFunc([]uint64{0, 10, 20}, func(seed uint64) bool {
			return runUnmounted(t, variant, seed, false).Violation != nil
		}), "a leader that does not notice its loss must stall %s", variant)
	}
}

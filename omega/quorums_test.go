package omega_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
)

// With a quorum rule, a process leads if the processes that hear it are enough, whatever their number.
func TestEnoughInPlaceOfAMajority(t *testing.T) {
	net := fake.NewNet[omega.Heartbeat](1, 5)
	d := omega.New(net, &fake.Clock{}, 1, config(), omega.Hooks{
		Enough: func(reading bool, members, acked []process.ID) bool {
			require.Equal(t, net.All(), members)
			return slices.Contains(acked, 4) && (reading || slices.Contains(acked, 1))
		},
	})
	d.Start()
	h := omega.Heartbeat{Epochs: []process.Incarnation{1, 1, 1, 1, 1}, Hears: []process.ID{1}}
	trusts := func(want process.ID) {
		t.Helper()
		p, _ := d.Trusted()
		require.Equal(t, want, p)
	}
	d.Receive(2, h)
	d.Receive(3, h)
	trusts(0)
	d.Receive(4, h)
	trusts(1)
	h.Hears = nil
	d.Receive(2, h)
	d.Receive(3, h)
	trusts(1)
	d.Receive(4, h)
	trusts(0)
}

// Sources names the process of each output.
func TestSources(t *testing.T) {
	e := newEnd(2, 4, 1)
	require.Equal(t, []process.ID{2}, e.Sources())
	e.Start()
	for from, trusts := range map[process.ID]process.ID{4: 3, 1: 0} {
		h := beat()
		h.Trusts = trusts
		e.Receive(from, h)
	}
	require.Equal(t, []process.ID{2, 1, 4}, e.Sources(), "this one comes first")
	require.Equal(t, []process.ID{e.trusts(), 0, 3}, e.Outputs())
	e.clock.Advance(30 * ms)
	require.Equal(t, []process.ID{2}, e.Sources(), "the others are silent")
}

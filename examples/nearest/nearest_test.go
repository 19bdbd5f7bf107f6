package nearest

import (
	"encoding/binary"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/seasons/summer"
	"paxon/seasons/winter"
	"paxon/sim"
)

// compose makes a variant of the season and others.
func compose(t testing.TB, others ...seasons.Season) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(append(others, Season())...)
	require.NoError(t, err)
	return v
}

func TestRuns(t *testing.T) { runs(t, 20) }

// runs wants no violation with the first seeds.
func runs(t *testing.T, seeds uint64) {
	t.Helper()
	for _, others := range [][]seasons.Season{
		nil, {fall.Season(), spring.Season()}, {winter.Season(winter.Most)}, {summer.Season()},
	} {
		v := compose(t, others...)
		for seed := range seeds {
			r := sim.Run(sim.UsualConfig(v.WithStrictChecks(), 3), seed, nil)
			require.Nil(t, r.Violation, "%s, seed %d", v.Name, seed)
		}
	}
}

// Runs find a violation if processes have different costs. Here each one takes itself for the nearest.
func TestRunsFindCostsThatDiffer(t *testing.T) {
	v, detector := compose(t), seasons.Paxos().Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		hooks.Cost = func(p process.ID) uint64 {
			if p == net.Self() {
				return 0
			}
			return 1
		}
		return detector(h, net, c, hooks)
	}
	for seed := range uint64(300) {
		if found := sim.Run(sim.UsualConfig(v, 3), seed, nil).Violation; found != nil {
			require.NotEqual(t, sim.NoPanic, found.Property, found.Detail)
			return
		}
	}
	t.Fatal("expected a violation in 300 runs")
}

// far is a driver with links of different length: how many milliseconds each process is away from the
// centre.
type far []int

func (f far) Message(from, to process.ID, _ retransmit.Packet) []time.Duration {
	return []time.Duration{time.Duration(f[from-1]+f[to-1]) * time.Millisecond}
}
func (far) Disk(process.ID) time.Duration { return time.Millisecond }
func (far) Survives(process.ID, int) int  { return 0 }

// The leader is the process with the two nearest others. With itself, these are a quorum of five.
func TestElection(t *testing.T) {
	for want, distances := range map[process.ID]far{
		1: {2, 2, 2, 2, 2}, 3: {9, 8, 1, 7, 6}, 5: {4, 5, 5, 4, 3},
	} {
		for _, others := range [][]seasons.Season{nil, {spring.Season()}} {
			w := sim.NewWorld(5, distances)
			w.Build = sim.NewMonitor(w).Build(compose(t, others...), seasons.DefaultOptions())
			for _, p := range w.All() {
				w.Start(p)
			}
			w.Until(3 * time.Second)
			for _, p := range w.All() {
				of, ok := w.Host(p).Actor().(*seasons.Process)
				require.True(t, ok)
				leader, _ := of.Leader()
				require.Equal(t, want, leader)
			}
		}
	}
}

// Any bytes in a heartbeat are a speed, or count as none.
func FuzzHear(f *testing.F) {
	f.Add(binary.AppendUvarint(nil, 300))
	f.Add([]byte{0xff})
	f.Fuzz(func(t *testing.T, told []byte) {
		m := meter{speeds: map[process.ID]uint64{2: 7}}
		m.Hear(2, told)
		speed, n := binary.Uvarint(told)
		require.Equal(t, n > 0 && speed > 0, m.speeds[2] > 0)
	})
}

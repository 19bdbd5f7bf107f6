package bench

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// setupTaker is a System that keeps the Setup of its one member.
type setupTaker struct{ setup Setup }

func (*setupTaker) Name() string { return "taker" }

func (s *setupTaker) Open(_ context.Context, setup Setup) (Member, error) {
	s.setup = setup
	return leaderless{}, nil
}

// setupFor returns what a system learns of a request.
func setupFor(t *testing.T, o openRequest) Setup {
	t.Helper()
	o.Nodes, o.Dir = []process.ID{1}, t.TempDir()
	o.Again = true // The member needs no Sequence then.
	c := &child{ctx: t.Context(), setting: o.Setting}
	var system setupTaker
	require.NoError(t, c.openMembers(&system, &o))
	return system.setup
}

func TestSetupHasTheRoundTrip(t *testing.T) {
	s := setupFor(t, openRequest{Setting: goodSetting(), RoundTrip: 40 * time.Millisecond})
	require.Equal(t, 40*time.Millisecond, s.RoundTrip)
	require.Equal(t, 260*time.Millisecond, s.Patience, "links without a limit add nothing")
}

// A message is not resent while it may still wait in the queue of a link.
func TestPatienceCoversTheLinks(t *testing.T) {
	const size, bytesPerSecond = 4096, 2_500_000
	for name, scene := range map[string]struct {
		load   Setting
		queued int
	}{
		"closed loop":                        {Setting{Outstanding: 32}, 32},
		"open loop, after an outage of 2 s":  {Setting{Rate: 150}, 300},
		"open loop, far above what links do": {Setting{Rate: 1e9}, openRoom(size)},
	} {
		t.Run(name, func(t *testing.T) {
			load := scene.load
			load.Processes, load.Size, load.Bandwidth = 3, size, 8*bytesPerSecond
			atLeader := float64(scene.queued*size*(load.Processes-1)) / bytesPerSecond
			s := setupFor(t, openRequest{Setting: load})
			require.Equal(t, load.Bandwidth, s.Bandwidth)
			patience := s.Patience.Seconds()
			require.Greater(t, patience, 2*atLeader)
			require.Less(t, patience, 10*atLeader, "a lost message must come back")
		})
	}
}

// The search for a leader resends nothing, so it need not wait for the links. Its delay would count as a gap.
func TestSearchForLeaderIgnoresBandwidth(t *testing.T) {
	load := Setting{Processes: 3, Size: 4096, Outstanding: 1024, Bandwidth: 20e6, Fault: Drop}
	c := &child{setting: load, opened: &openRequest{Setting: load}}
	require.Equal(t, manner{patience: 100 * time.Millisecond}, c.manner())
}

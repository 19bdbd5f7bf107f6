package model

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/omega/failover"
	"paxon/process"
	"paxon/seasons"
)

// beats counts heartbeats. In a healthy cluster, the early ones are probes and their answers.
type beats struct{ regular, early int }

type countingBeats struct {
	process.Net[omega.Heartbeat]
	*beats
}

func (n countingBeats) Send(to process.ID, h omega.Heartbeat) {
	if s, _ := failover.ParseStanding(h.Extra(failover.Extra)); s.Early {
		n.early++
	} else {
		n.regular++
	}
	n.Net.Send(to, h)
}

// In each scene, some follower often hears nothing of the leader for longer than its patience.
func TestAHealthyClusterSendsFewProbes(t *testing.T) {
	const ms = time.Millisecond
	// In each interval, two other followers answer a follower, and the leader answers its three pings.
	const mostEarly = 2 + 3*2
	region := []int{0, 0, 0, 1, 1, 2, 2}
	for name, scene := range map[string]struct {
		variant string
		change  func(c *Config)
		load    Load
	}{
		"a chain": {
			"chain+fall+spring", func(c *Config) { c.Processes, c.Fsync = 13, false },
			Load{Size: 4096, Room: 64},
		},
		"slow disks": {"fall+spring", func(c *Config) { c.Costs.Fsync = 10 * ms }, Load{Size: 128, Room: 1}},
		"followers beside the leader, and a distant quorum": {"fall+spring", func(c *Config) {
			c.Processes = len(region)
			c.RoundTrip = func(a, b int) time.Duration {
				if region[a] == region[b] {
					return ms
				}
				return 70 * ms
			}
			c.Options.Omega.Timeout = time.Second
			c.Options.Omega.Tick = 2 * ms
		}, Load{Size: 128, Room: 1}},
	} {
		config := configOf(t, scene.variant)
		config.Patience = time.Minute
		scene.change(&config)
		var sent beats
		regular := config.Variant.Omega
		config.Variant.Omega = func(
			h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
		) omega.Part {
			return regular(h, countingBeats{net, &sent}, c, hooks)
		}
		c, err := Start(t.Context(), config, 200*ms)
		require.NoError(t, err)
		answers := 0
		scene.load.Answered = func(_ time.Duration, n int) { answers += n }
		c.Offer(c.Leader(), scene.load)
		require.NoError(t, c.Pass(t.Context(), time.Second))
		sent, answers = beats{}, 0
		require.NoError(t, c.Pass(t.Context(), time.Second))
		require.Positive(t, answers, name)
		assert.LessOrEqual(t, sent.early, mostEarly*sent.regular/config.Processes, "%s: %+v", name, sent)
	}
}

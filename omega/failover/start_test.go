package failover_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
)

// founded starts some of n processes in turn, and runs them for a time.
func founded(
	n int, order ids, apart, delay, d time.Duration, adjust func(process.ID, *omega.Config, *omega.Hooks),
) *cluster {
	c := &cluster{
		delay:  func(_, _ process.ID) time.Duration { return delay },
		roster: omega.Roster{Voters: fake.NewNet[int](1, n).All(), Leads: true},
		adjust: func(p process.ID, config *omega.Config, hooks *omega.Hooks) {
			config.OrderlyStart = true
			adjust(p, config, hooks)
		},
	}
	for range n {
		c.ends = append(c.ends, &end{paused: true})
	}
	for _, p := range order {
		c.flights = slices.DeleteFunc(c.flights, func(f flight) bool { return f.to == p })
		c.start(p, 1)
		c.run(apart)
	}
	c.run(d)
	return c
}

func TestAStartHasOneLeader(t *testing.T) {
	for _, level := range []omega.Failover{omega.ByTimeout, omega.ByDoubt} {
		for _, order := range []ids{{1, 2, 3}, {3, 2, 1}, {5, 4, 3, 2, 1}, {2, 4, 1, 5, 3}} {
			for _, delay := range []time.Duration{step, 12 * ms, 350 * ms} {
				for _, apart := range []time.Duration{0, 70 * ms} {
					// The leader is known after three heartbeats in turn.
					c := founded(len(order), order, apart, delay, 3*(delay+interval),
						func(_ process.ID, config *omega.Config, _ *omega.Hooks) { config.Failover = level })
					for i, e := range c.ends {
						require.Equal(t, ids{1}, e.changes, fmt.Sprint(i+1, level, order, delay, apart))
					}
				}
			}
		}
	}
}

func TestAnAbsentFounderCostsOneTimeoutAtMost(t *testing.T) {
	const usual = 2*interval + ms
	for _, x := range []struct {
		order  ids
		first  process.ID // That may lead.
		within time.Duration
		leader process.ID
	}{{ids{2, 3}, 1, usual + timeout, 2}, {ids{1, 2}, 1, usual, 1}, {ids{2, 3}, 2, usual, 2}} {
		c := founded(3, x.order, 0, step, x.within, func(_ process.ID, _ *omega.Config, h *omega.Hooks) {
			h.MayLead = func(p process.ID) bool { return p >= x.first }
		})
		for _, p := range x.order {
			require.Equal(t, ids{x.leader}, c.ends[p-1].changes, x)
		}
	}
}

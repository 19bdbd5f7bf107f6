package generalized_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/sim/costs"
)

// TestCosts counts a command without a conflict. It adds n² − 1 messages and n fsyncs to the instance that
// gives it a position.
func TestCosts(t *testing.T) {
	for n := 3; n <= 5; n++ {
		count := func(name string) costs.Costs {
			c, err := costs.Count(costs.Config{Variant: variant(t, name), Processes: n, Window: 1})
			require.NoError(t, err)
			return c
		}
		plain, with := count("fall"), count("fall+generalized")
		assert.Equal(t, n*n-1, int(with.Messages-plain.Messages))
		assert.Equal(t, n, int(with.Forced-plain.Forced))
		assert.Equal(t, costs.Path{Steps: 5, Forced: 2}, with.Delivery)
		for _, name := range recoveries() {
			s, last := settled(t, name, n), process.ID(n)
			s.broadcast(1, "write A")
			s.broadcast(last, "write B")
			s.finish(time.Second)
			assert.Equal(t, 2, int(s.took[1]["write A"]/step), name)
			assert.Equal(t, 2, int(s.took[last]["write B"]/step), name)
			assert.Equal(t, map[string]int{"OFFER": 2 * (n - 1), "ACCEPTED": 2 * n * (n - 1)}, s.sent, name)
		}
	}
}

// TestCollisionCosts lets the commands of two clients split four acceptors evenly.
func TestCollisionCosts(t *testing.T) {
	const n = 4
	offers, votes := 2*n, 2*n*(n-1)+n*(n-1)
	for name, want := range map[string]struct {
		steps int
		sent  map[string]int
	}{
		"generalized": {6, map[string]int{
			"OFFER": offers, "ACCEPTED": votes, "PREPARE": n - 1, "PROMISE": n - 1, "START": n - 1,
		}},
		"generalized=centered": {4, map[string]int{"OFFER": offers, "ACCEPTED": votes}},
		"generalized=unique":   {3, map[string]int{"OFFER": offers, "ACCEPTED": votes}},
	} {
		s := settled(t, name+"+roles=pal.al.al.al.c.c", n+2)
		s.split()
		s.broadcast(5, "write A")
		s.broadcast(6, "read A")
		s.finish(time.Second)
		for p := process.ID(1); p <= n; p++ {
			both := max(s.took[p]["write A"], s.took[p]["read A"])
			assert.Equal(t, want.steps, int(both/step), "%s, %v", name, p)
		}
		assert.Equal(t, want.sent, s.sent, name)
	}
}

package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob"
)

// changeOfRule gives one run the second rule for a full table of clients (tob/pledge.go).
type changeOfRule struct {
	// earlier is a process that runs an earlier build in each odd incarnation, until it has pledged. So it is
	// upgraded and goes back at its restarts. It is 0 for none.
	earlier process.ID
	pledged map[process.ID]bool
	// begun is how many processes had pledged when the first marked client was delivered, 0 before that.
	begun int
	// full says that a new client has come after that, and after as many as the table holds.
	full bool
}

func (r *changeOfRule) on(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		self := h.Net.Self()
		if self != r.earlier || h.Incarnation%2 == 0 || r.pledged[self] {
			parts.Pledge = func() bool {
				r.pledged[self] = true
				return true
			}
		}
		clients := map[tob.Client]bool{}
		deliver := parts.Deliver
		parts.Deliver = func(l register.Instance, batch register.Value) {
			for m := range tob.Unpack(batch) {
				if r.begun == 0 && m.Client.Number>>63 == 1 {
					r.begun = len(r.pledged)
				}
				r.full = r.full || r.begun > 0 && !clients[m.Client] && len(clients) >= parts.Limits.Clients
				clients[m.Client] = true
			}
			deliver(l, batch)
		}
		return broadcast(h, parts)
	}
	return v
}

// changeRule runs some seeds, and returns in how many a new client came to a full table after the change.
func changeRule(t *testing.T, v seasons.Variant, seeds uint64) (changed int) {
	t.Helper()
	processes := v.Roles.Processes(3)
	for seed := range seeds {
		r := &changeOfRule{pledged: map[process.ID]bool{}}
		edits := seed%2 == 0
		if !edits {
			r.earlier = 2
		}
		c := sim.UsualConfig(r.on(v), processes)
		c.Broadcasts, c.Duration = 4*c.Broadcasts, 3*c.Duration
		if !edits {
			c.Edits = 0
		}
		require.Nil(t, sim.Run(c, seed, nil).Violation, "seed %d", seed)
		if r.begun > 0 && !edits {
			require.Equal(t, processes, r.begun, "seed %d: the rule begins before all have pledged", seed)
		}
		if r.full {
			changed++
		}
	}
	return changed
}

func TestTheRuleOfAFullTableChanges(t *testing.T) {
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	require.Positive(t, changeRule(t, v, 30))
}

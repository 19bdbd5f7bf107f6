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

// changeOfRule gives one run the second rule for a full table of clients (tob/internal/pool/mark.go).
type changeOfRule struct {
	// follower is a process that marks no clients, and only follows the rule. It is 0 for none.
	follower process.ID
	begun    bool // A marked client is delivered.
	// full says that a new client has come after that, and after as many as the table holds.
	full bool
}

func (r *changeOfRule) on(v seasons.Variant) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.MarksClients = h.Net.Self() != r.follower
		clients := map[tob.Client]bool{}
		deliver := parts.Deliver
		parts.Deliver = func(l register.Instance, batch register.Value) {
			for m := range tob.Unpack(batch) {
				r.begun = r.begun || m.Client.Number>>63 == 1
				r.full = r.full || r.begun && !clients[m.Client] && len(clients) >= parts.Limits.Clients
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
		r := &changeOfRule{}
		edits := seed%2 == 0
		if !edits {
			r.follower = 2
		}
		c := sim.UsualConfig(r.on(v), processes)
		c.Broadcasts, c.Duration = 4*c.Broadcasts, 3*c.Duration
		if !edits {
			c.Edits = 0
		}
		require.Nil(t, sim.Run(c, seed, nil).Violation, "seed %d", seed)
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

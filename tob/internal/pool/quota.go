package pool

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/tob/frame"
)

// quotas keep the clients of one key from displacing those of the others. Each key may have Limits.Clients.
type quotas struct {
	// horizons has the keys that have had too many clients. No client of the key that was born earlier
	// enters.
	horizons map[process.ID]register.Instance
	// used is how many clients each key has in the table. It is nil until a signed frame needs it.
	used process.Derived[map[process.ID]int]
	// oldest has the clients of a key as they were at the last search, the longest silent first.
	// Otherwise each new client of one key would cost a walk past the silent clients of all others.
	oldest process.Derived[map[process.ID][]frame.ClientState]
}

func (q *quotas) count(key process.ID, more int) {
	if q.used.Value != nil {
		q.used.Value[key] += more
	}
}

// horizonOf is the horizon that applies to a client.
func (c *Table) horizonOf(client frame.Client) register.Instance {
	return max(c.Horizon, c.quotas.horizons[client.Process])
}

// forgetSurplusOf is forgetSurplus for the clients of one key.
func (c *Table) forgetSurplusOf(key process.ID, l register.Instance) {
	q := &c.quotas
	if q.used.Value == nil {
		q.used.Value, q.oldest.Value = map[process.ID]int{}, map[process.ID][]frame.ClientState{}
		for e := range c.order.all {
			q.count(e.Client.Process, 1)
		}
	}
	for oldest := q.oldest.Value; q.used.Value[key] > c.Most; oldest[key] = oldest[key][1:] {
		if len(oldest[key]) == 0 {
			for e := range c.order.all {
				if e.Client.Process == key {
					oldest[key] = append(oldest[key], e.ClientState)
				}
			}
		}
		if e := c.find(oldest[key][0].Client); e != nil && e.ClientState == oldest[key][0] { // Still silent.
			c.forget(e)
			q.raise(key, l+1)
		}
	}
}

func (q *quotas) raise(key process.ID, horizon register.Instance) {
	if q.horizons == nil {
		q.horizons = map[process.ID]register.Instance{}
	}
	q.horizons[key] = horizon
}

// rows are the horizons in a Checkpoint. They have sequence 0, which no client has.
func (q *quotas) rows() (rows []frame.ClientState) {
	for _, key := range slices.Sorted(maps.Keys(q.horizons)) {
		horizon := frame.Position{Instance: q.horizons[key]}
		rows = append(rows, frame.ClientState{Client: frame.Client{Process: key}, Position: horizon})
	}
	return rows
}

// adopt takes the horizons from the rows of a Checkpoint, and returns the clients.
func (q *quotas) adopt(rows []frame.ClientState) []frame.ClientState {
	for ; len(rows) > 0 && rows[0].Sequence == 0; rows = rows[1:] {
		q.raise(rows[0].Client.Process, rows[0].Position.Instance)
	}
	return rows
}

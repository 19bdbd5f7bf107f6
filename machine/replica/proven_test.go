package replica_test

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/catalog"
)

// amongLiars is four replicas. The process of p3 is down, and the test lies in its name.
func amongLiars(t *testing.T, config rig.Config) *cluster {
	t.Helper()
	v, err := catalog.ByName("byzantine+fall")
	require.NoError(t, err)
	config.Part.ImageBytes = max(config.Part.ImageBytes, 1)
	c := newClusterOf(v, 4, config)
	t.Cleanup(func() { require.Nil(t, c.monitor.Violation()) })
	c.Crash(3)
	return c
}

// lie gives all correct replicas some messages in the name of p3.
func (c *cluster) lie(messages ...replica.Message) {
	for _, p := range []process.ID{1, 2, 4} {
		for _, m := range messages {
			c.Call(p, func() { c.replicas[p].Part().Receive(3, m) })
		}
	}
}

func sentToThird[M any](c *cluster) int {
	return len(slices.DeleteFunc(slices.Clone(c.toThird), func(m process.Message) bool {
		_, is := m.(M)
		return !is
	}))
}

func TestALiarHoldsOnlySoMuchHistory(t *testing.T) {
	for _, durable := range []bool{false, true} {
		c := amongLiars(t, rig.Config{Durable: durable})
		c.write(30)
		lent, most := c.replicas[1].Folder().Images[0].Base.Next, 0
		for i := range 300 {
			c.lie(replica.Want{Least: lent})
			c.lie(replica.Report{Next: register.Instance(i / 10), Fetched: int64(i)})
			c.write(1)
			most = max(most, c.kept(1))
		}
		require.Greater(t, most, 60, "a peer that fetches needs the history")
		require.Less(t, most, 130)
		require.Less(t, c.kept(1), 30)
	}
}

func TestALiarDoesNotHoldUpTruncate(t *testing.T) {
	c := amongLiars(t, rig.Config{})
	c.write(30)
	lent, below := c.replicas[1].Folder().Images[0].Base.Next, c.replicas[1].Applied()
	c.lie(replica.Want{Least: lent})
	c.Call(1, func() { c.replicas[1].Part().Truncate(below) })
	for range 30 {
		c.lie(replica.Want{Least: lent})
		c.pass(1)
	}
	require.GreaterOrEqual(t, c.first(1), below)
}

// Only p1 and the liar vouch, so no other replica could confirm an image.
func TestTheHistoryStaysUntilAnImageIsCertified(t *testing.T) {
	slow := rig.Change{Parts: func(r *rig.Replica, p *rig.Parts) {
		if r.Self() == 2 || r.Self() == 4 {
			p.Notary = unproving{p.Notary}
		}
	}}
	c := amongLiars(t, rig.Config{Change: slow})
	for range 100 {
		c.lie(replica.Vouch{Images: []state.Proof{proofAt(math.MaxUint64)}})
		c.write(1)
	}
	require.EqualValues(t, 1, c.first(1))
	require.Len(t, c.replicas[1].Folder().Images, 4)
}

type unproving struct{ replica.Notary }

func (unproving) Prove(state.Base, func(state.Proof, bool)) {}

func proofAt(l register.Instance) state.Proof {
	return state.Proof{Image: state.Base{Next: l, Size: 1}, Digest: string(make([]byte, 32))}
}

func TestALiarCannotMakeAReplicaFetchOrStop(t *testing.T) {
	c := amongLiars(t, rig.Config{}) // Its judge rejects each report of a difference.
	for i := range uint64(30) {
		c.lie(
			replica.Report{First: 1 << 40, Next: 1 << 41, Applied: 1 << 41, Entries: i, Sum: 1},
			replica.Sums{First: i / 2, Sums: []uint32{1, 2, 3}},
			replica.Base{Image: proofAt(1 << 40).Image},
			replica.Vouch{Images: []state.Proof{proofAt(1 << 40)}},
		)
		if c.write(1); i > 15 {
			c.pass(2)
		}
		require.False(t, c.replicas[1].Part().Lacks())
	}
	require.Zero(t, sentToThird[rig.Fetch](c))
	require.True(t, c.replicas[1].Serving())
}

func TestALiarGetsLittleWork(t *testing.T) {
	c := amongLiars(t, rig.Config{Part: replica.Config{ImageBytes: 1 << 30}})
	cuts := map[register.Instance]bool{}
	for range 40 {
		for range 10 {
			c.lie(replica.Compare{}, replica.Renew{Cut: math.MaxUint64})
		}
		c.pass(1)
		for _, i := range c.replicas[1].Folder().Images {
			cuts[i.Base.Next] = true
		}
	}
	require.InDelta(t, 40, sentToThird[replica.Sums](c), 1)
	require.NotEmpty(t, cuts)
	require.LessOrEqual(t, len(cuts), 10)
}

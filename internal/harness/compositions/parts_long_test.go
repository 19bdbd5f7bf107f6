//go:build long

package compositions_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// The times are virtual. Goroutines still interleave in any order, so two runs are alike and not equal.
func TestTheLawOfPartsOnNode(t *testing.T) {
	plain, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	rate := onFullLinks(t, plain)
	require.Greater(t, rate, 10)
	for _, at := range places() {
		some := slices.DeleteFunc(parts(), func(p part) bool { return at.dropper(p, catalog.Default) != "" })
		v := at.beside(t, catalog.Default, func(string) {}, some...)
		assert.InDelta(t, rate, onFullLinks(t, v), 1, v.Name)
		for _, end := range []ending{(*nodetest.Cluster).Kill, (*nodetest.Cluster).Stop} {
			assert.InDelta(t, waitAfter(t, plain, end).Seconds(), waitAfter(t, v, end).Seconds(), 0.02,
				v.Name)
		}
	}
}

type ending func(*nodetest.Cluster, ...process.ID)

// waitAfter is how long a broadcast takes after the end of the leader.
func waitAfter(t *testing.T, v seasons.Variant, end ending) (wait time.Duration) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{Composition: &v})
		c.Broadcast(1, []byte("before"))
		<-time.After(time.Second)
		leader := c.AwaitLeader()
		end(c, leader)
		began := time.Now()
		c.Broadcast(leader%3+1, []byte("after"))
		wait = time.Since(began)
	})
	return wait
}

// onFullLinks counts the messages of 1 MiB that links of 20 Mbit/s deliver in 20 s.
func onFullLinks(t *testing.T, v seasons.Variant) (delivered int) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		thin := func(process.ID) (up, down int64) { return 20e6, 20e6 }
		c := nodetest.New(t, nodetest.Config{Composition: &v, Bandwidth: thin})
		leader := c.Node(c.AwaitLeader())
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		for ; ; delivered++ {
			if _, err := leader.Broadcast(ctx, make([]byte, 1<<20)); err != nil {
				return
			}
		}
	})
	return delivered
}

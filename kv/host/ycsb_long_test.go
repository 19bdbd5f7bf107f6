//go:build long

package host_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/process"
)

// TestYCSB sends what the Redis binding of YCSB sends, from clients at all processes. The names of records
// are so long that their sorted set is spread on the way.
func TestYCSB(t *testing.T) {
	const index, records = "_indices", 150
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	peers := map[process.ID]string{1: addresses[0], 2: addresses[1], 3: addresses[2]}
	var clients []*redistest.Client
	for id := range process.ID(3) {
		clients = append(clients, open(t, id+1, false, peers))
	}
	name := func(i int) string { return fmt.Sprintf("user%03d%s", i, strings.Repeat("x", 200)) }
	var group errgroup.Group
	for n, c := range clients {
		group.Go(func() error {
			for i := n; i < records; i += len(clients) {
				if err := c.Do("HMSET", name(i), "field0", i, "field1", "x").Err(); err != nil {
					return err
				}
				added := c.Do("ZADD", index, i, name(i))
				if added.Int() != 1 {
					return fmt.Errorf("record %d: %v", i, added)
				}
			}
			return nil
		})
	}
	require.NoError(t, group.Wait())
	for _, c := range clients {
		require.EqualValues(t, records, c.Do("ZCARD", index).Int())
		found, err := c.Do("ZRANGEBYSCORE", index, "1.0E1", "+inf", "LIMIT", 0, 100).Texts()
		require.NoError(t, err)
		require.Len(t, found, 100)
		for i, key := range found {
			require.Equal(t, name(10+i), key)
		}
		require.Equal(t, []any{"field0", "10", "field1", "x"}, c.Do("HGETALL", found[0]).Val())
	}
	require.EqualValues(t, 1, clients[0].Do("DEL", name(0)).Int())
	require.EqualValues(t, 1, clients[1].Do("ZREM", index, name(0)).Int())
	require.EqualValues(t, records-1, clients[2].Do("ZCARD", index).Int())
}

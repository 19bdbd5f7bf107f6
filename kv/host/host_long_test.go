//go:build long

package host_test

import (
	"testing"

	"github.com/redis/go-redis/v9"
	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/process"
)

// TestProposers adds a process that only proposes, and removes it again.
func TestProposers(t *testing.T) {
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	c1 := open(t, 1, false, map[process.ID]string{1: addresses[0]})
	c2 := open(t, 2, true, map[process.ID]string{1: addresses[0], 2: addresses[1]})
	do := func(c *redis.Client, expected string, args ...any) {
		t.Helper()
		for range 2 { // Given again, it does no harm.
			answer, err := c.Do(t.Context(), append([]any{"PAXON.MEMBERS"}, args...)...).StringSlice()
			require.NoError(t, err)
			require.Equal(t, []string{"target ", expected}, answer[1:])
		}
	}
	lines := func(c *redis.Client, expected ...string) {
		t.Helper()
		list, err := c.Do(t.Context(), "PAXON.MEMBERS", "LIST").StringSlice()
		require.NoError(t, err)
		require.Len(t, list, 4)
		for i, line := range expected {
			require.Contains(t, list[i+2], line+" "+addresses[i])
		}
	}
	set := func(c *redis.Client, value string) { // The process may not know yet that it may propose.
		t.Helper()
		for {
			err := c.Set(t.Context(), "k", value, 0).Err()
			if err == nil {
				return
			}
			require.ErrorContains(t, err, "p2 is not a member")
		}
	}
	require.NoError(t, c1.Set(t.Context(), "k", "v", 0).Err())
	do(c1, "proposers 1 2", "add-proposer", 2, addresses[1])
	lines(c1, "member 1", "proposer 2")
	set(c2, "w")
	require.Equal(t, "w", c1.Get(t.Context(), "k").Val())

	err = c1.Do(t.Context(), "PAXON.MEMBERS", "REPLACE", 2, 3, "a:1").Err()
	require.ErrorContains(t, err, "process 2, which has no copies to replace: expected ADD-PROPOSER 3")
	require.NoError(t, c1.Do(t.Context(), "PAXON.MEMBERS", "remove", 2).Err())
	do(c1, "proposers 1", "remove-proposer", 2)
	lines(c1, "member 1", "none 2")
	require.ErrorContains(t, c2.Set(t.Context(), "k", "x", 0).Err(), "p2 is not a member")

	do(c1, "proposers 1 2", "add-proposer", 2, addresses[1])
	set(c2, "y")
	for _, command := range []string{"remove", "remove-proposer"} {
		err = c2.Do(t.Context(), "PAXON.MEMBERS", command, 1).Err()
		require.ErrorContains(t, err, "expected one that stays to do both")
	}
	lines(c2, "member 1", "proposer 2")
}

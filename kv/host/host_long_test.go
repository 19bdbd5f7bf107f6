//go:build long

package host_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/process"
)

// TestProposers adds a process that only proposes, and removes it again.
func TestProposers(t *testing.T) {
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	c1 := open(t, 1, false, map[process.ID]string{1: addresses[0]})
	c2 := open(t, 2, true, map[process.ID]string{1: addresses[0], 2: addresses[1]})
	do := func(c *redistest.Client, expected string, args ...any) {
		t.Helper()
		for range 2 { // Given again, it does no harm.
			answer, err := c.Do(append([]any{"PAXON.MEMBERS"}, args...)...).Texts()
			require.NoError(t, err)
			require.Equal(t, []string{"target ", expected}, answer[1:])
		}
	}
	lines := func(c *redistest.Client, expected ...string) {
		t.Helper()
		list, err := c.Do("PAXON.MEMBERS", "LIST").Texts()
		require.NoError(t, err)
		require.Len(t, list, 4)
		for i, line := range expected {
			require.Contains(t, list[i+2], line+" "+addresses[i])
		}
	}
	set := func(c *redistest.Client, value string) { // The process may not know yet that it may propose.
		t.Helper()
		for {
			err := c.Do("SET", "k", value).Err()
			if err == nil {
				return
			}
			require.ErrorContains(t, err, "p2 is not a member")
		}
	}
	require.NoError(t, c1.Do("SET", "k", "v").Err())
	do(c1, "proposers 1 2", "add-proposer", 2, addresses[1])
	lines(c1, "member 1", "proposer 2")
	set(c2, "w")
	require.Equal(t, "w", c1.Do("GET", "k").Val())

	err = c1.Do("PAXON.MEMBERS", "REPLACE", 2, 3, "a:1").Err()
	require.ErrorContains(t, err, "process 2, which has no copies to replace: expected ADD-PROPOSER 3")
	require.NoError(t, c1.Do("PAXON.MEMBERS", "remove", 2).Err())
	do(c1, "proposers 1", "remove-proposer", 2)
	lines(c1, "member 1", "none 2")
	require.ErrorContains(t, c2.Do("SET", "k", "x").Err(), "p2 is not a member")

	do(c1, "proposers 1 2", "add-proposer", 2, addresses[1])
	set(c2, "y")
	for _, command := range []string{"remove", "remove-proposer"} {
		err = c2.Do("PAXON.MEMBERS", command, 1).Err()
		require.ErrorContains(t, err, "expected one that stays to do both")
	}
	lines(c2, "member 1", "proposer 2")
}

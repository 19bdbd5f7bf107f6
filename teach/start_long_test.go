//go:build long

package teach_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// TestALogWithoutFaultsHasOneLeader broadcasts twice in each log that free play offers.
func TestALogWithoutFaultsHasOneLeader(t *testing.T) {
	offered := new(teach.Desk).Handle(teach.Request{Op: "load"}).Offered
	require.Len(t, offered, 13)
	for _, c := range offered {
		require.NotEmpty(t, open(t, c.Name+" "+string(c.Level)).Calls, c.Name)
		if c.Name == "caspaxos" { // It has no log.
			continue
		}
		for _, n := range []int{3, 5} {
			if c.Name == "byzantine" {
				n = max(n, 4)
			}
			t.Run(fmt.Sprint(c.Name, "/", n), func(t *testing.T) {
				d := open(t, fmt.Sprint(c.Name, " all ", n))
				leaders, ballots := start(d)
				require.Equal(t, map[string]bool{"p1": true}, leaders)
				require.LessOrEqual(t, ballots, uint64(1))
				require.NotContains(t, d.do("export", "trace").Files[0].Text, "(t2,", "Raft's term 2")
			})
		}
	}
}

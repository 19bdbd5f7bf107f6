package machine_test

import (
	"bytes"
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/nodetest"
	"paxon/process"
)

// A replica that is cut off gives all that it has applied, and nothing else. After CatchUp it gives all that
// was acknowledged.
func TestABackupHasWhatItsReplicaHasApplied(t *testing.T) {
	var stale, whole bytes.Buffer
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		backUp := func(w io.Writer) {
			_, err := c.at[3].Backup(c.ctx, w)
			require.NoError(c.t, err)
		}
		c.do(c.at[1], "before", 1)
		c.do(c.at[3], "own", 1)
		c.severThird()
		c.do(c.at[1], "missed", 1)
		backUp(&stale)
		require.ErrorIs(c.t, c.at[3].CatchUp(c.within(time.Second)), context.DeadlineExceeded)
		c.Heal()
		require.NoError(c.t, c.at[3].CatchUp(c.ctx))
		backUp(&whole)
	})
	requireCounts := func(backup []byte, counts map[string]int) {
		begin := beginning(t, backup, map[process.ID]bool{1: true})
		run(t, nodetest.Config{Processes: 1}, begin, func(c *cluster) { c.agree(counts) })
	}
	requireCounts(stale.Bytes(), map[string]int{"before": 1, "own": 1})
	requireCounts(whole.Bytes(), map[string]int{"before": 1, "own": 1, "missed": 1})
}

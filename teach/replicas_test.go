package teach_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
)

func TestRaftCrownsTheWinnerAndNotTheTrusted(t *testing.T) {
	d := open(t, "raft all", "all elect p1")
	require.False(t, d.Stage.Nodes[0].Leads)
	require.Equal(t, "candidate", d.Stage.Nodes[0].Note)
	d.until("wins the election of t1")
	require.True(t, d.Stage.Nodes[0].Leads)
}

// TestACrashedReplicaShowsTheLogOfItsDisk leaves a dropped entry on the disk of p1, behind a newer one.
func TestACrashedReplicaShowsTheLogOfItsDisk(t *testing.T) {
	d := open(t, "raft all 3 4", "all elect p1")
	d.until("wins the election of t1")
	d.orders("cut p1 | p2 p3", "client 1 broadcasts X at p1", "client 2 broadcasts Y at p1")
	d.until("p1 has fsynced Y")
	d.orders("p1 crashes", "all elect p2")
	require.Equal(t, []string{"X", "Y"}, d.Stage.Nodes[0].Facts[1].Values)
	d.until("wins the election of t2")
	d.orders("mend", "p1 recovers", "p2 broadcasts Z")
	d.until("p1 has fsynced Z")
	d.orders("p1 crashes")
	require.Equal(t, scene.Fact{Text: "log", Values: []string{"Z"}}, d.Stage.Nodes[0].Facts[1])
	require.Equal(t, "t2", d.Grids[0].Rows[0].Cells[0].Text)
}

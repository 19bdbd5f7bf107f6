package released_test

import (
	"context"
	"fmt"
	"maps"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/node"
	"paxon/node/released"
	"paxon/process"
)

// Processes that have joined know their numbers without a request. All have the names, the roles and the
// messages, and go on.
func TestJoined(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir, founders := released.Unpack(t, "joined"), peers(t)
	later, err := ports.Free(2)
	require.NoError(t, err)
	addresses := map[process.ID]string{4: later[0], 5: later[1]}
	maps.Copy(addresses, founders)
	roles := []string{node.RoleMember, node.RoleMember, node.RoleMember, node.RoleMember, node.RoleSpare}
	var nodes []*node.Node
	for i, role := range roles {
		id := process.ID(i + 1)
		config := node.Config{Dir: filepath.Join(dir, id.String()), Addresses: maps.Clone(addresses)}
		delete(config.Addresses, id)
		if config.Logger = quiet(); id <= processes {
			config.Cluster, config.Process, config.Peers = "released", id, founders
		} else {
			config.JoinAs, config.Joining.Role = addresses[id], role
			config.Joining.Ask = func(context.Context, node.Applicant) (node.Ticket, error) {
				return node.Ticket{}, &node.ConfigError{Key: "dir", Came: "a request", Expected: "none"}
			}
		}
		n, err := node.Open(config)
		require.NoError(t, err)
		t.Cleanup(func() { _ = n.Close() })
		require.Equal(t, id, n.Config().Process)
		nodes = append(nodes, n)
	}
	expected := messages(t, dir)
	require.Len(t, expected, 40)
	for _, n := range nodes {
		at, err := n.Broadcast(ctx, []byte("more"))
		require.NoError(t, err)
		expected = append(expected, message{uint64(at.Instance), uint64(at.Offset), []byte("more")})
	}
	for _, n := range nodes {
		requireDelivers(ctx, t, n, expected)
		members := n.Members()
		require.Len(t, members, len(roles))
		for i, m := range members {
			require.Equal(t, fmt.Sprintf("p%d n%[1]d m%[1]d %s", i+1, roles[i]),
				fmt.Sprint(m.ID, " ", m.Name, " ", m.Meta, " ", m.Role, m.Becomes))
		}
	}
}

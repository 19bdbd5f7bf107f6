package bench

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// leaderless is a Member that only says that it knows no leader.
type leaderless struct{ Member }

func (leaderless) Leader() (int, error) { return -1, nil }

// A fault spares the member of the client. So the client must not be on its way when the fault begins.
func TestLeaveReturnsAtAnotherMember(t *testing.T) {
	var gates []string
	for i := range 2 {
		g, err := openGate(leaderless{}, i, "127.0.0.1:0")
		require.NoError(t, err)
		t.Cleanup(g.close)
		gates = append(gates, g.listener.Addr().String())
	}
	c, err := newClient(t.Context(), gates, idOf(0), goodSetting(), manner{stays: true})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, c.Close()) })
	for _, want := range []int{1, 0, 1} {
		require.NoError(t, c.leave(t.Context()))
		member, err := c.Leader()
		require.NoError(t, err)
		require.Equal(t, want, member)
	}
}

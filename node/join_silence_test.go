package node_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
)

// requireUnchanged waits for some time, in which a process must keep some roles.
func (g *growing) requireUnchanged(at process.ID, roles string, d time.Duration) {
	g.t.Helper()
	n := g.Node(at)
	err := n.AwaitMembers(g.within(d), func(all []node.Member) bool { return rolesOf(all) != roles })
	require.ErrorIs(g.t, err, context.DeadlineExceeded, "came %s", rolesOf(n.Members()))
}

// Two of three members are down for longer than ReplaceAfter. That time does not count when they return.
func TestALeaderWithoutAMajorityReplacesNobody(t *testing.T) {
	t.Parallel()
	grow(t, "", func(_ process.ID, c *node.Config) { c.Joining.Role = node.RoleSpare }, func(g *growing) {
		const roles = "1 2 3 4:m4:spare"
		g.Start(4)
		g.await(1, roles)
		g.Kill(2, 3)
		g.requireUnchanged(1, roles, replaceAfter+time.Second)
		g.Start(2)
		g.requireUnchanged(1, roles, replaceAfter/2)
		g.Start(3)
		g.requireUnchanged(1, roles, replaceAfter/2)
	})
}

// A second machine has the name of p4 by mistake, and asks a member that hears nobody.
func TestAMemberThatWasCutOffGivesNoNameAway(t *testing.T) {
	t.Parallel()
	grow(t, "", nil, func(g *growing) {
		const roles = "1 2 3 4:m4"
		g.Start(4)
		g.await(3, roles)
		g.Isolate(3)
		g.Stop(3) // That ends its connections.
		g.Start(3)
		g.requireUnchanged(3, roles, replaceAfter/2)
		refused := make(chan error)
		go func() {
			_, err := g.Node(3).Admit(g.t.Context(), applicant("m4"))
			refused <- err
		}()
		g.requireUnchanged(3, roles, time.Second)
		g.Heal()
		const reason = `p4 has the name "m4", and is not known to be down`
		require.ErrorContains(g.t, <-refused, reason)

		g.Cut(3, 4) // It reaches the others first.
		g.Cut(4, 3)
		require.NoError(g.t, g.Node(3).AwaitLeader(g.within(time.Minute)))
		_, err := g.Node(3).Admit(g.t.Context(), applicant("m4"))
		require.ErrorContains(g.t, err, reason)
	})
}

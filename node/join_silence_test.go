package node_test

import (
	"context"
	"testing"
	"testing/synctest"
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
	grow(t, "", spares, func(g *growing) {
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

func spares(_ process.ID, c *node.Config) { c.Joining.Role = node.RoleSpare }

func TestASpareSparesAMemberThatAnotherOneHears(t *testing.T) {
	t.Parallel()
	grow(t, "", spares, func(g *growing) {
		const roles = "1 2 3 4:m4:spare"
		g.Start(4)
		g.await(2, roles)
		mustEdit(g.t, g.Node(1), node.Edit{Leader: 1})
		g.Cut(1, 3)
		g.Cut(3, 1)
		g.requireUnchanged(2, roles, 2*replaceAfter)
	})
}

func TestASilenceOutlastsChangesOfTheLeader(t *testing.T) {
	t.Parallel()
	grow(t, "", spares, func(g *growing) {
		const roles = "1 2 3 4:m4:spare"
		g.Start(4)
		g.await(1, roles)
		g.Kill(3)
		for i := range process.ID(4) {
			g.requireUnchanged(1, roles, replaceAfter/5)
			mustEdit(g.t, g.Node(1), node.Edit{Leader: 2 - i%2})
		}
		err := g.Node(1).AwaitMembers(g.within(replaceAfter/2), func(all []node.Member) bool {
			return rolesOf(all) == "1 2 4:m4"
		})
		require.NoError(g.t, err)
	})
}

func TestAReplacementWaitsForAProcessThatHasJoined(t *testing.T) {
	t.Parallel()
	for _, role := range []string{node.RoleMember, node.RoleSpare} {
		grow(t, "", func(_ process.ID, c *node.Config) { c.Joining.Role = role }, func(g *growing) {
			g.Isolate(4)
			g.Start(4)
			_, err := g.Node(1).Edit(g.within(2*replaceAfter), node.Edit{Add: ids{4}, Remove: ids{3}})
			require.ErrorIs(g.t, err, context.DeadlineExceeded)
			require.Equal(g.t, "1 2 3:leaving 4:m4:learner:member", rolesOf(g.Node(1).Members()))
			g.Heal()
			g.await(1, "1 2 4:m4")
		})
	}
}

// The file of machine 4 still says spare when its process has become a member.
func TestASuccessorTakesTheVoteOfItsName(t *testing.T) {
	t.Parallel()
	grow(t, "", spares, func(g *growing) {
		t := g.t
		g.Start(4)
		g.Kill(3)
		g.await(1, "1 2 4:m4")
		g.Kill(4)
		synctest.Wait() // The members read the end of its connections, which the cut would hold back.
		require.NoError(t, g.Files(4).RemoveAll("p4"))
		g.Isolate(4)
		g.Start(4)
		const waiting = "1 2 4 5:m4:learner:member"
		g.await(1, waiting)
		require.EqualValues(t, 4, g.Node(1).Members()[3].Succeeds)
		g.requireUnchanged(1, waiting, replaceAfter/4)
		g.Heal()
		g.Eventually(func() error { return g.Node(4).Ready(t.Context()) })
		c, err := g.Node(4).Configuration(t.Context())
		require.NoError(t, err)
		require.Equal(t, []process.ID{1, 2, 5}, c.Members, "it is ready only once it votes")
	})
}

// The machine of p4 returns with an empty disk, while an operator's replacement of p4 waits for p9.
func TestASuccessorMayHaveTheAddressOfAVoterWhoseRemovalWaits(t *testing.T) {
	t.Parallel()
	grow(t, "", nil, func(g *growing) {
		g.Start(4)
		g.await(1, "1 2 3 4:m4")
		g.Kill(4)
		require.NoError(g.t, g.Files(4).RemoveAll("p4"))
		replace := node.Edit{Add: ids{9}, Remove: ids{4}, Addresses: map[process.ID]string{9: "nowhere:1"}}
		_, err := g.Node(1).Edit(g.within(time.Second), replace)
		require.ErrorIs(g.t, err, context.DeadlineExceeded)
		g.Start(4)
		g.await(1, "1 2 3 9:learner 10:m4")
	})
}

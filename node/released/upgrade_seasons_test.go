//go:build upgrade

package released_test

import (
	"fmt"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
)

// upgradeSeasons upgrades Winter, whose processes lose their votes in a restart, and Summer, in which both
// builds use the same disks.
func upgradeSeasons(t *testing.T, earlier, today string) {
	t.Helper()
	for name, leaderFirst := range map[string]bool{"leader first": true, "leader last": false} {
		t.Run("winter/"+name, func(t *testing.T) {
			upgradeByReadiness(t, earlier, today, broadcasts().with("variant: winter"), leaderFirst)
		})
		t.Run("summer/"+name, func(t *testing.T) {
			a, b, c := t.TempDir(), t.TempDir(), t.TempDir()
			run(t, ".", earlier, "disks", "format", "--cluster", "upgrade", a, b, c)
			s := broadcasts().with("variant: summer", fmt.Sprintf("disks: [%q, %q, %q]", a, b, c))
			upgradeByReadiness(t, earlier, today, s, leaderFirst)
		})
	}
}

// upgradeByReadiness takes the steps of docs/upgrade.md. In the end the first process is killed, so that the
// last one must vote too.
func upgradeByReadiness(t *testing.T, earlier, today string, s service, leaderFirst bool) {
	t.Helper()
	c, l := newSite(t, s), newLoad(t)
	l.perStep = 10 // Shared disks are slow.
	for i := range processes {
		c.configure(i, "")
		c.start(i, earlier)
		l.add(c, i, callers)
	}
	l.progress(c, "all run the earlier build")
	leader := int(c.awaitReady(0).Leader) - 1
	order := []int{leader, (leader + 1) % processes, (leader + 2) % processes}
	if !leaderFirst {
		slices.Reverse(order)
	}
	for _, i := range order {
		l.replace(c, i, syscall.SIGTERM, today)
		t.Logf("p%d is upgraded, and %v leads", i+1, c.awaitReady(i).Leader)
	}
	l.replace(c, order[0], syscall.SIGKILL, today)
	l.end(c)
}

// awaitReady returns the status of a process once that is ready.
func (c *site) awaitReady(i int) (status client.Status) {
	operator, err := client.New("http://" + c.clients[i])
	require.NoError(c.t, err)
	defer operator.Close()
	require.EventuallyWithT(c.t, func(t *assert.CollectT) {
		status, err = operator.Status(c.t.Context())
		require.NoError(t, err)
		require.True(t, status.Ready && status.Leader != 0, status.Problem)
	}, guard, 10*time.Millisecond, "p%d is not ready", i+1)
	return status
}

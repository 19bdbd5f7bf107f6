//go:build upgrade

package released_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/client"
)

// upgradeMembers upgrades a cluster with names, a member that has joined, and a spare. A process of each
// build joins the mixed cluster through a member of the other build. In the end the spare replaces a member.
func upgradeMembers(t *testing.T, earlier, today string) {
	t.Helper()
	c, l := newSite(t, broadcasts().with("replaceAfter: 15s")), newLoad(t)
	l.perStep = 5 // So no upgrade of a process takes as long as replaceAfter.
	start := func(i int, program, more string) {
		c.configure(i, fmt.Sprintf("name: n%d\n%s", i+1, more))
		c.start(i, program)
		l.add(c, i, 1)
	}
	join := func(i int, program string, via int, role string) {
		start(i, program, fmt.Sprintf("joinAs: %q\njoining: {via: ['http://%s'], role: %s}\n",
			c.links[i], c.clients[via], role))
	}
	for i := range processes {
		start(i, earlier, "")
	}
	c.awaitMembers("n1 n2 n3")
	join(3, earlier, 0, "member")
	c.awaitMembers("n1 n2 n3 n4")
	join(4, earlier, 0, "spare")
	c.awaitMembers("n1 n2 n3 n4 n5(spare)")
	l.progress(c, "all run the earlier build")

	l.replace(c, 1, syscall.SIGTERM, today)
	join(5, today, 2, "member") // The earlier build leads.
	c.awaitMembers("n1 n2 n3 n4 n5(spare) n6")
	l.replace(c, 0, syscall.SIGKILL, today)
	l.replace(c, 2, syscall.SIGTERM, today)
	l.replace(c, 3, syscall.SIGTERM, today)
	join(6, earlier, 1, "member") // This build leads, because only the spare has the earlier one.
	c.awaitMembers("n1 n2 n3 n4 n5(spare) n6 n7")
	l.replace(c, 6, syscall.SIGTERM, today)
	l.replace(c, 4, syscall.SIGTERM, today)
	c.awaitMembers("n1 n2 n3 n4 n5(spare) n6 n7")

	c.stop(3, syscall.SIGKILL)
	l.progress(c, "p4 is lost")
	c.awaitMembers("n1 n2 n3 n5 n6 n7")
	l.progress(c, "the spare has replaced p4")
	l.end(c)
}

// awaitMembers waits until each running process lists these names. The role of a voter is left out.
func (c *site) awaitMembers(expected string) {
	for i, p := range c.running {
		if p == nil {
			continue
		}
		operator, err := client.New("http://" + c.clients[i])
		require.NoError(c.t, err)
		c.t.Cleanup(operator.Close)
		require.EventuallyWithT(c.t, func(t *assert.CollectT) {
			all, err := operator.Members(c.t.Context())
			require.NoError(t, err)
			var names []string
			for _, m := range all.Processes {
				switch {
				case m.Becomes != "":
					m.Name += "(becomes " + m.Becomes + ")"
				case m.Spare:
					m.Name += "(spare)"
				case m.Role != "member":
					m.Name += "(" + m.Role + ")"
				}
				names = append(names, m.Name)
			}
			require.Equal(t, expected, strings.Join(names, " "))
		}, guard, 10*time.Millisecond, "at p%d", i+1)
	}
}

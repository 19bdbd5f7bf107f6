package machine_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// builds gives each process a version, and keeps the commands that its machine has got.
type builds struct {
	first    uint32
	versions map[process.ID]uint32
	got      sync.Map // From a process and the bytes of a command to the last such command.
}

func (b *builds) prepare(c *machine.Config, m *counter) {
	id := c.Node.Process
	c.FirstVersion, c.Version = b.first, b.versions[id]
	c.Clock = func() time.Time { return time.Now().Add(-time.Duration(id) * time.Hour) }
	m.before = func(c machine.Command) { b.got.Store([2]any{id, string(c.Bytes)}, c) }
}

// send returns a new command as the machines of all running processes get it.
func (b *builds) send(c *cluster, at process.ID, command string) machine.Command {
	c.t.Helper()
	r := c.do(c.at[at], command, 1)
	own, _ := b.got.Load([2]any{at, command})
	for _, id := range c.Running() {
		require.NoError(c.t, c.at[id].Wait(c.ctx, r.At))
		other, _ := b.got.Load([2]any{id, command})
		require.Equal(c.t, own, other, id)
	}
	return own.(machine.Command)
}

func (b *builds) restart(c *cluster, id process.ID, version uint32) {
	c.Stop(id)
	b.versions[id] = version
	c.Start(id)
	c.pass(time.Second)
}

func requireTooOld(t *testing.T, err error) {
	t.Helper()
	e, is := errors.AsType[*machine.TooOldError](err)
	require.True(t, is, err)
	require.Equal(t, [2]uint32{1, 2}, [2]uint32{e.Version, e.InForce})
	require.ErrorContains(t, err, "start this process on the same directory with a build")
}

func TestAVersionRisesOnceAllHaveIt(t *testing.T) {
	b := &builds{first: 1, versions: map[process.ID]uint32{}}
	run(t, nodetest.Config{}, b.prepare, func(c *cluster) {
		require.EqualValues(c.t, 1, b.send(c, 1, "a").Version)
		b.restart(c, 1, 3)
		b.restart(c, 2, 2)
		b.restart(c, 2, 1)
		b.restart(c, 3, 2)
		require.EqualValues(c.t, 1, b.send(c, 1, "b").Version, "p2 has gone back in time")
		require.Equal(c.t, "p2", c.status(3).Awaits)
		require.Contains(c.t, c.warnings(3)["version"], "waits for p2")
		b.restart(c, 2, 2)
		require.EqualValues(c.t, 2, b.send(c, 1, "c").Version)
		require.Empty(c.t, c.warnings(2))

		c.Stop(3)
		b.versions[3] = 1
		b.got.Clear()
		err := c.TryStart(3)
		if err == nil {
			err = c.AwaitEnd(3)
		}
		requireTooOld(c.t, err)
		_, applied := b.got.Load([2]any{process.ID(3), "c"})
		require.False(c.t, applied)

		b.versions[3] = 2
		c.Start(3)
		c.truncate(3)
		c.Stop(3)
		b.versions[3] = 1
		requireTooOld(c.t, c.TryStart(3))
		b.versions[3] = 2
		c.Start(3)
		c.agree(map[string]int{"a": 1, "b": 1, "c": 1})
	})
}

func TestANewcomerRaisesNoVersionAlone(t *testing.T) {
	b := &builds{first: 1, versions: map[process.ID]uint32{4: 2}}
	run(t, nodetest.Config{Spares: 1}, b.prepare, func(c *cluster) {
		c.Start(4)
		c.pass(time.Second)
		c.edit(node.Edit{Add: []process.ID{4}})
		c.pass(time.Second)
		require.EqualValues(c.t, 1, b.send(c, 4, "a").Version)
	})
}

func TestANewcomerThatIsTooOldRestoresNoImage(t *testing.T) {
	b := &builds{versions: map[process.ID]uint32{1: 2, 2: 2, 3: 2, 4: 1}}
	run(t, nodetest.Config{Spares: 1}, b.prepare, func(c *cluster) {
		c.pass(time.Second)
		require.EqualValues(c.t, 2, b.send(c, 1, "a").Version)
		c.truncate(1, 2, 3)
		c.Start(4)
		_, _ = c.Node(2).Edit(c.within(time.Second), node.Edit{ // It may end before or after p4 does.
			Add: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)},
		})
		requireTooOld(c.t, c.AwaitEnd(4))
	})
}

func TestTheTimeNeverGoesBack(t *testing.T) {
	b := &clocks{}
	b.set(900*time.Millisecond, 1)
	run(t, nodetest.Config{}, b.prepare, func(c *cluster) {
		c.AwaitLeader()
		require.Equal(c.t, time.Now().UTC(), b.send(c, 2, "a").Time)
		ahead := b.send(c, 1, "b").Time
		require.Equal(c.t, ahead, b.send(c, 3, "c").Time)
		c.truncate(1, 2)
		c.PowerFailure()
		c.Start()
		require.Equal(c.t, ahead, b.send(c, 2, "d").Time)
		require.Equal(c.t, ahead, c.status(3).Time)
		require.True(c.t, b.send(c, 1, "e").Time.After(ahead))
	})
}

// The clock of p1 is ahead of the others, as that of a liar might be.
func TestAmongLiarsTheTimeNeedsSeveralClocks(t *testing.T) {
	b := &builds{versions: map[process.ID]uint32{1: 2, 2: 1, 3: 1, 4: 1}}
	run(t, byzantine(), b.prepare, func(c *cluster) {
		c.pass(5 * time.Second)
		last := b.send(c, 1, "a")
		require.WithinDuration(c.t, time.Now().Add(-2*time.Hour), last.Time, 2*time.Second, "virtual time")
		require.EqualValues(c.t, 1, last.Version)
		c.Stop(1)
		m := newCounter()
		var salvaged machine.Command
		m.before = func(c machine.Command) { salvaged = c }
		require.NoError(c.t, machine.Salvage(c.ctx, survivorOf(c.t, c.Cluster), m))
		require.Equal(c.t, last, salvaged)
	})
}

func TestTermVersionAndTimeGoOnFromBackups(t *testing.T) {
	var live, salvaged bytes.Buffer
	var last machine.Command
	b := &builds{first: 1, versions: map[process.ID]uint32{1: 2, 2: 2, 3: 2}}
	run(t, nodetest.Config{}, b.prepare, func(c *cluster) {
		c.next(c.lead(c.ctx, 1))
		c.pass(time.Second)
		last = b.send(c, 1, "a")
		_, err := c.at[1].Backup(c.ctx, &live)
		require.NoError(c.t, err)
		c.Stop(1)
		s := survivorOf(c.t, c.Cluster)
		for _, version := range []uint32{0, 1} { // The default is FirstVersion.
			requireTooOld(c.t, machine.SalvageBackup(c.ctx, s, version, newCounter(), io.Discard))
		}
		require.NoError(c.t, machine.SalvageBackup(c.ctx, s, 2, newCounter(), &salvaged))
	})
	for _, backup := range [][]byte{live.Bytes(), salvaged.Bytes()} {
		begin := beginning(t, backup, map[process.ID]bool{1: true, 2: true, 3: true})
		run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
			b.prepare(c, m)
			begin(c, m)
		}, func(c *cluster) {
			first := b.send(c, 3, "b")
			require.Equal(c.t, []any{last.Time, uint32(2)}, []any{first.Time, first.Version})
			require.Zero(c.t, c.status(1).Holder, "p1 of the new cluster is another process")
			j := c.next(c.lead(c.ctx, 2))
			require.Equal(c.t, first.Floor+1, j.Number())
			c.do(j, "a", 2)
		})
	}
}

func TestDigestsFindAStateThatNoResultShows(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		if c.DigestEvery = time.Second; c.Node.Process == 2 {
			m.before = func(c machine.Command) { m.counts["hidden"] = len(c.Bytes) }
		}
	}, func(c *cluster) {
		c.pass(5 * time.Second)
		require.Len(c.t, c.Running(), 3)
		at := c.do(c.at[1], "a", 1).At
		e, is := errors.AsType[*machine.DiffersError](c.AwaitEnd(2))
		require.True(c.t, is)
		require.True(c.t, e.States && at.Less(e.At))
		require.ErrorContains(c.t, e, "different states")
		c.pass(5 * time.Second)
		c.agree(map[string]int{"a": 1}, 1, 3)
	})
}

func TestVersionsAreChecked(t *testing.T) {
	c := alone(t)
	c.FirstVersion, c.Version = 2, 1
	_, err := machine.Open(c, newCounter())
	require.ErrorContains(t, err, "at least FirstVersion")
	_, err = machine.Follow(c, newCounter())
	require.ErrorContains(t, err, "expected Open")

	c.Version, c.Clock, c.NoClock = 2, time.Now, true
	_, err = machine.Open(c, newCounter())
	require.ErrorContains(t, err, "only one of the two")

	c.Clock = nil
	r, err := machine.Open(c, newCounter())
	require.NoError(t, err)
	require.NoError(t, r.Lead(t.Context(), func(context.Context, *machine.Term) error { return nil }))
	require.NoError(t, r.Close())
	c.FirstVersion = 0
	_, err = machine.Open(c, newCounter())
	require.ErrorContains(t, err, "first=2", "an earlier build is refused in the same way")
}

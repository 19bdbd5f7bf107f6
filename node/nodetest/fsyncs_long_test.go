//go:build long || hunt

package nodetest_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/node/nodetest"
	"paxon/process"
)

const (
	// mostFsyncs is how many slow fsyncs a write may take in a cluster that has settled.
	mostFsyncs = 6
	// settlingFsyncs is that number while it settles, which may take an election and a handshake.
	settlingFsyncs = 2 * mostFsyncs
	// Each client sends settlingWrites while the cluster settles, and then judgedWrites.
	settlingWrites, judgedWrites = 1, 20
)

// incident is a time of slow fsyncs in a cluster of three, which p1 leads at first.
type incident struct {
	fsync    time.Duration
	every    int // One in so many fsyncs is slow.
	bytes    int // Of a message.
	slow     []process.ID
	down     process.ID // It is killed at the beginning. May be 0.
	restarts process.ID // It starts again on its slow disk. May be 0.
}

func (i incident) String() string {
	return fmt.Sprintf("%v, one in %d, at %v, down %d, restart %d, %d bytes",
		i.fsync, i.every, i.slow, i.down, i.restarts, i.bytes)
}

func incidents() (all []incident) {
	const short, long = 100, 10 * kB // Long messages fill a segment, and an election amends them.
	everyDisk := []process.ID{1, 2, 3}
	kinds := []incident{
		{slow: everyDisk, down: 3},
		{slow: everyDisk, down: 1},
		{slow: everyDisk},
		{slow: everyDisk, down: 3, restarts: 2},
		{slow: []process.ID{2}, down: 3},
		{slow: []process.ID{1}},
		{slow: everyDisk, down: 3, bytes: long},
		{slow: everyDisk, bytes: long},
	}
	for _, every := range []int{1, 2, 10} {
		for _, milliseconds := range []int{2000, 2500, 1500, 1000, 400, 250, 100} {
			for _, i := range kinds {
				i.fsync = time.Duration(milliseconds) * time.Millisecond
				i.every = every
				i.bytes = cmp.Or(i.bytes, short)
				all = append(all, i)
			}
		}
	}
	return all
}

func (i incident) begin(c *nodetest.Cluster) {
	for _, id := range i.slow {
		c.DelayFsyncs(id, i.fsync, i.every)
	}
	if i.down != 0 {
		c.Kill(i.down)
	}
	if i.restarts != 0 {
		c.Kill(i.restarts)
		c.Start(i.restarts)
	}
}

// longestWrite lets a client at each process send messages, and returns the longest wait.
// The pauses of the clients vary, so that writes arrive in each part of an fsync.
func (i incident) longestWrite(t *testing.T, c *nodetest.Cluster, writes int) time.Duration {
	t.Helper()
	const parts = 7
	ctx, cancel := context.WithTimeout(t.Context(), time.Duration(writes)*time.Minute)
	defer cancel()
	running := c.Running()
	longest := make([]time.Duration, len(running))
	errs := make([]error, len(running))
	var clients sync.WaitGroup
	for client, id := range running {
		n := c.Node(id)
		clients.Go(func() {
			for sent := 0; sent < writes && errs[client] == nil; sent++ {
				part := sent * int(id) % parts
				<-time.After(i.fsync * time.Duration(part) / parts)
				begun := time.Now()
				_, errs[client] = n.Broadcast(ctx, make([]byte, i.bytes))
				longest[client] = max(longest[client], time.Since(begun))
			}
		})
	}
	clients.Wait()
	require.NoError(t, errors.Join(errs...))
	return slices.Max(longest)
}

func TestAWriteOfTheDefaultTakesAFewSlowFsyncs(t *testing.T) {
	const stride = 23 // The sample has each kind of incident, and each frequency.
	for _, i := range sweep.Sample(incidents(), stride) {
		t.Run(i.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const noLimit = 0
				c := onDisks(t, noLimit, noLimit, noLimit)
				i.begin(c)
				settling := i.longestWrite(t, c, settlingWrites)
				leaders := c.Node(2).LeaderChanges()
				settled := i.longestWrite(t, c, judgedWrites)
				t.Logf("%v: the longest write takes %.1f fsyncs at first, and then %.1f",
					i, settling.Seconds()/i.fsync.Seconds(), settled.Seconds()/i.fsync.Seconds())
				require.LessOrEqual(t, settling, settlingFsyncs*i.fsync)
				require.LessOrEqual(t, settled, mostFsyncs*i.fsync)
				if i.every == 1 { // Otherwise the first slow fsync of a log may come late.
					require.Equal(t, leaders, c.Node(2).LeaderChanges(), "changes of the leader")
				}
			})
		})
	}
}

// Such an fsync counts as a hang at first. The limit must learn, or no election would ever end.
func TestWritesGoOnWithFsyncsOfManySeconds(t *testing.T) {
	everyDisk := []process.ID{1, 2, 3}
	for _, i := range []incident{
		{fsync: 4 * time.Second, every: 1, slow: everyDisk, down: 1},
		{fsync: 4 * time.Second, every: 1, slow: everyDisk},
		{fsync: 4 * time.Second, every: 1, slow: everyDisk, down: 3, restarts: 2},
		{fsync: 4 * time.Second, every: 3, slow: everyDisk, down: 1},
		{fsync: 4 * time.Second, every: 1, slow: []process.ID{2}, down: 3},
		{fsync: 10 * time.Second, every: 1, slow: everyDisk, down: 3, bytes: 10 * kB},
	} {
		t.Run(i.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const noLimit = 0
				c := onDisks(t, noLimit, noLimit, noLimit)
				i.begin(c)
				require.LessOrEqual(t, i.longestWrite(t, c, 2*settlingWrites), settlingFsyncs*i.fsync)
				require.LessOrEqual(t, i.longestWrite(t, c, judgedWrites), mostFsyncs*i.fsync)
			})
		})
	}
}

func TestAHungLeaderIsReplacedAsSoonAfterSlowFsyncs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const noLimit = 0
		c := onDisks(t, noLimit, noLimit, noLimit)
		i := incident{fsync: 10 * time.Second, every: 1, slow: c.Processes()}
		i.begin(c)
		i.longestWrite(t, c, 2*settlingWrites)
		for _, id := range c.Processes() {
			c.DelayFsyncs(id, 0, 1)
		}
		<-time.After(2 * i.fsync)
		leader := c.AwaitLeader()
		follower := leader%3 + 1
		c.StallDisk(leader)
		defer c.ResumeDisk(leader)
		for range 40 {
			c.Broadcast(follower, nil)
			<-time.After(100 * time.Millisecond)
		}
		require.NotEqual(t, leader, c.Node(follower).Leader())
	})
}

// The election amends the open values. The first amendment of a directory takes two further fsyncs.
func TestAnElectionWithOpenValuesEndsOnSlowFsyncs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const fsync = 2500 * time.Millisecond
		c := onDisks(t, fastDisk, fastDisk, fastDisk)
		i := incident{fsync: fsync, every: 1, slow: c.Processes()}
		i.begin(c)
		i.longestWrite(t, c, settlingWrites)
		<-time.After(mostFsyncs * fsync) // The disks come to rest.
		leader := c.AwaitLeader()
		followers := slices.DeleteFunc(c.Processes(), func(id process.ID) bool { return id == leader })
		b := sendBurst(t, c, 10*kB, 20*kB, followers...)
		<-time.After(fsync / 2)
		c.Kill(leader)
		b.requireAnswers(t, settlingFsyncs*fsync)
	})
}

package machine_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// readFunc reads linearizably, and returns how far its process has come by then.
type readFunc func(ctx context.Context, r *machine.Replica[*counter]) (instance uint64, err error)

// eachRead runs a test for the two queues of readers that a replica has.
func eachRead(t *testing.T, config nodetest.Config, test func(c *cluster, read readFunc)) {
	t.Helper()
	for name, read := range map[string]readFunc{
		"Read": func(ctx context.Context, r *machine.Replica[*counter]) (uint64, error) {
			if err := r.Read(ctx, func(*counter) {}); err != nil {
				return 0, err
			}
			at, err := r.View(func(*counter) {})
			return uint64(at.Instance), err
		},
		"AwaitLatest": func(ctx context.Context, r *machine.Replica[*counter]) (uint64, error) {
			err := r.Node().AwaitLatest(ctx)
			_, next := r.Node().Bounds()
			return uint64(next) - 1, err
		},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, config, nil, func(c *cluster) { test(c, read) })
		})
	}
}

// delayTo holds up all packets to a process.
func (c *cluster) delayTo(to process.ID, by time.Duration) {
	for _, from := range c.Processes() {
		if from != to {
			c.Delay(from, to, by)
		}
	}
}

func TestBusyReadersTakeOneRoundTrip(t *testing.T) {
	eachRead(t, nodetest.Config{}, func(c *cluster, read readFunc) {
		const trip, reads = 60 * time.Millisecond, 300
		c.do(c.at[3], "a", 1)
		c.delayTo(3, trip-time.Millisecond)
		var readers sync.WaitGroup
		var waited atomic.Int64
		for range reads {
			readers.Go(func() {
				called := time.Now() // Virtual time.
				_, err := read(c.ctx, c.at[3])
				assert.NoError(c.t, err)
				waited.Add(int64(time.Since(called)))
			})
			require.NoError(c.t, wait.For(c.ctx, 3*time.Millisecond))
		}
		readers.Wait()
		require.InDelta(c.t, 1.05, float64(waited.Load())/reads/float64(trip), 0.05)
	})
}

// Readers that come at different times on a LAN end up in one round, and each round has two SURVEYs.
func TestBlockingReadersShareTheirSurveys(t *testing.T) {
	eachRead(t, nodetest.Config{}, func(c *cluster, read readFunc) {
		const each = 200
		c.do(c.at[3], "a", 1)
		for _, p := range c.Processes() {
			c.delayTo(p, 100*time.Microsecond)
		}
		sent := func() (packets uint64) {
			status, err := c.Node(3).Status(c.ctx)
			require.NoError(c.t, err)
			for _, peer := range status.Links.Peers {
				packets += peer.PacketsSent
			}
			return packets
		}
		before := sent()
		var readers sync.WaitGroup
		for range 16 {
			readers.Go(func() {
				for range each {
					_, err := read(c.ctx, c.at[3])
					assert.NoError(c.t, err)
				}
			})
			require.NoError(c.t, wait.For(c.ctx, 30*time.Microsecond))
		}
		readers.Wait()
		require.Less(c.t, sent()-before, uint64(3*each))
	})
}

// SM3: p3 hears of everything late, and has many surveys open while p4 and p5 take the place of p2.
func TestOverlappingReadsAcrossAChangeOfMembers(t *testing.T) {
	eachRead(t, nodetest.Config{Spares: 2}, func(c *cluster, read readFunc) {
		c.do(c.at[3], "a", 1)
		c.Start(4, 5)
		c.delayTo(3, 40*time.Millisecond)
		writer, reader := c.at[1], c.at[3]
		editing, edited := context.WithCancel(c.ctx)
		var tasks sync.WaitGroup
		tasks.Go(func() {
			defer edited()
			assert.NoError(c.t, wait.For(c.ctx, 100*time.Millisecond))
			_, err := writer.Node().Edit(c.ctx, node.Edit{
				Add: []process.ID{4, 5}, Remove: []process.ID{2},
				Addresses: map[process.ID]string{4: nodetest.Address(4), 5: nodetest.Address(5)},
			})
			assert.NoError(c.t, err)
			assert.NoError(c.t, wait.For(c.ctx, 200*time.Millisecond))
		})
		for editing.Err() == nil {
			written, err := writer.Do(c.ctx, []byte("b"))
			require.NoError(c.t, err)
			tasks.Go(func() {
				seen, err := read(c.ctx, reader)
				assert.NoError(c.t, err)
				assert.GreaterOrEqual(c.t, seen, uint64(written.At.Instance))
			})
		}
		tasks.Wait()
	})
}

func TestACrowdOfReadersKeepsItsDeadlines(t *testing.T) {
	eachRead(t, nodetest.Config{}, func(c *cluster, read readFunc) {
		const patience = 2 * time.Millisecond
		c.do(c.at[3], "a", 1)
		c.delayTo(3, 60*time.Millisecond)
		var readers sync.WaitGroup
		for range 200 {
			readers.Go(func() {
				ctx, cancel := context.WithTimeout(c.ctx, patience)
				defer cancel()
				called := time.Now() // Virtual time.
				_, err := read(ctx, c.at[3])
				assert.ErrorIs(c.t, err, context.DeadlineExceeded)
				assert.Equal(c.t, patience, time.Since(called))
			})
		}
		readers.Wait()
	})
}

// A WRITE reaches p3 while its survey is open.
func TestAReadDoesNotWaitForAnFsyncOfItsProcess(t *testing.T) {
	eachRead(t, nodetest.Config{}, func(c *cluster, read readFunc) {
		const trip, fsync = 2 * time.Millisecond, 8 * time.Millisecond
		c.do(c.at[3], "a", 1)
		require.NoError(c.t, wait.For(c.ctx, time.Second))
		c.delayTo(3, trip)
		c.DelayFsyncs(3, fsync, 1)
		var writer sync.WaitGroup
		defer writer.Wait()
		writer.Go(func() {
			_, err := c.at[1].Do(c.ctx, []byte("a"))
			assert.NoError(c.t, err)
		})
		require.NoError(c.t, wait.For(c.ctx, trip/2))
		called := time.Now() // Virtual time.
		_, err := read(c.ctx, c.at[3])
		require.NoError(c.t, err)
		require.Less(c.t, time.Since(called), fsync)
	})
}

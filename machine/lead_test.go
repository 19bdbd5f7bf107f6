package machine_test

import (
	"bytes"
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/machine"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/omega"
	"paxon/process"
	"paxon/tob"
)

// job is one run of the job of Lead. It lasts until its context ends.
type job struct {
	*machine.Term
	at  process.ID
	ctx context.Context
}

// lead calls Lead at some processes. The channel gets each job that begins.
func (c *cluster) lead(ctx context.Context, ids ...process.ID) <-chan job {
	jobs := make(chan job, 16)
	for _, id := range ids {
		go func(r *machine.Replica[*counter]) {
			_ = r.Lead(ctx, func(ctx context.Context, t *machine.Term) error {
				jobs <- job{t, id, ctx}
				<-ctx.Done()
				return nil
			})
		}(c.at[id])
	}
	return jobs
}

func (c *cluster) next(jobs <-chan job) job {
	c.t.Helper()
	select {
	case j := <-jobs:
		return j
	case <-c.within(time.Minute).Done():
		require.FailNow(c.t, "no job begins")
		return job{}
	}
}

// A program that checks that it leads, and then writes, would end with the old owner.
func TestADeposedJobOverwritesNothing(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		old := c.next(c.lead(c.ctx, 1))
		jobs := c.lead(c.ctx, 2)
		c.do(old, "before", 1)
		c.Isolate(1)
		late := make(chan error, 1)
		require.NoError(c.t, old.Submit(c.ctx, []byte("owner=old"), func(_ machine.Result, err error) {
			late <- err
		}))
		isolated := time.Now()
		_, err := old.Do(old.ctx, []byte("owner=old"))
		c.effect(err, machine.ErrUnknown)
		require.ErrorIs(c.t, err, machine.ErrTermEnded)
		require.Less(c.t, time.Since(isolated), 10*time.Second, "the time is virtual")
		require.ErrorIs(c.t, context.Cause(old.ctx), machine.ErrTermEnded)

		successor := c.next(jobs)
		require.Equal(c.t, old.Number()+1, successor.Number())
		c.do(successor, "owner=new", 1)
		c.pass(time.Minute)
		c.fails(c.at[1], "other=x", machine.ErrNoEffect, node.ErrNoLeader)
		c.fails(old, "owner=old", machine.ErrNoEffect, machine.ErrTermEnded)
		require.ErrorIs(c.t, old.Submit(c.ctx, nil, nil), machine.ErrTermEnded)

		c.Heal()
		err = <-late
		c.effect(err, machine.ErrNoEffect)
		require.ErrorIs(c.t, err, machine.ErrTermEnded)
		c.do(c.at[1], "after", 1)
		c.agree(map[string]int{"before": 1, "owner=new": 1, "after": 1})
		c.pass(5 * time.Second)
		require.NoError(c.t, successor.ctx.Err(), "the return of p1 deposes no holder")
	})
}

// depose claims the next term in the name of p2, whether or not the holder is in touch.
func (c *cluster) depose(t *machine.Term) {
	c.t.Helper()
	claim := state.Claim(t.Number()).Append(state.BeginParcel(nil, 0))
	require.Equal(c.t, tob.Delivered, c.at[2].BroadcastPlain(tob.Broadcast{Payload: claim}))
}

// An image tells that a command was delivered, but not that its term had ended before.
func TestAnImageHidesWhetherACommandWasFenced(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		old := c.next(c.lead(c.ctx, 3))
		c.Cut(1, 3)
		c.Cut(2, 3)
		c.depose(old.Term)
		gate, fenced := make(chan struct{}), make(chan error, 1)
		c.Node(3).Post(func() { <-gate }) // Both commands share a parcel.
		plain := c.submit(3, "plain")
		require.NoError(c.t, old.Submit(c.ctx, []byte("late"), func(_ machine.Result, err error) {
			fenced <- err
		}))
		close(gate)
		c.pass(20 * time.Millisecond)
		c.severThird()
		c.truncate(1, 2)
		c.Heal()
		c.effect(<-plain, machine.ErrResultGone)
		c.effect(<-fenced, machine.ErrUnknown)
		c.agree(map[string]int{"plain": 1})
	})
}

// The applier answers a fenced command before the event loop ends the job's context.
func TestLeadGoesOnAfterAJobThatReturnsItsFencedError(t *testing.T) {
	var applier, loop chan struct{} // They belong to the bubble.
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		c.FirstVersion = 1
		if c.Node.Process == 1 {
			applier, loop = make(chan struct{}), make(chan struct{})
			m.before = func(machine.Command) { <-applier }
		}
	}, func(c *cluster) {
		r, terms, returned := c.at[1], make(chan *machine.Term), make(chan error, 1)
		go func() {
			returned <- r.Lead(c.ctx, func(ctx context.Context, t *machine.Term) error {
				if t.Number() > 1 {
					return io.EOF
				}
				terms <- t
				terms <- t
				_, err := t.Do(ctx, []byte("late"))
				return err
			})
		}()
		first := <-terms
		c.do(c.at[2], "holds the applier of p1", 1)
		c.depose(first)
		<-terms
		c.pass(50 * time.Millisecond)
		r.Node().Post(func() { <-loop })
		synctest.Wait()
		close(applier)
		synctest.Wait()
		close(loop)
		require.Equal(c.t, io.EOF, <-returned)
	})
}

func TestCloseEndsTheWaitOfAJobForALeader(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		r, begun, ended := c.at[3], make(chan struct{}), make(chan error, 1)
		go func() {
			_ = r.Lead(c.ctx, func(ctx context.Context, _ *machine.Term) error {
				close(begun)
				<-ctx.Done()
				_, err := r.Do(context.WithoutCancel(ctx), []byte("last words"))
				ended <- err
				return nil
			})
		}()
		<-begun
		c.Isolate(3)
		c.pass(5 * time.Second)
		require.NoError(c.t, r.Close())
		err := <-ended
		c.effect(err, machine.ErrNoEffect)
		require.ErrorIs(c.t, err, machine.ErrClosed)
	})
}

func TestACommandWaitsForALeader(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		ticket := c.session(3).Ticket()
		c.Isolate(3)
		c.pass(2 * time.Second)
		c.fails(c.at[3], "never", machine.ErrNoEffect, context.DeadlineExceeded)
		c.fails(c.resume(3, ticket), "never", machine.ErrUnknown, node.ErrNoLeader)
		ended := make(chan error)
		wait := func() {
			_, err := c.at[3].Do(c.ctx, []byte("a"))
			ended <- err
		}
		go wait()
		c.pass(time.Second)
		c.Heal()
		require.NoError(c.t, <-ended)

		c.Isolate(3)
		c.pass(10 * time.Second)
		go wait()
		synctest.Wait()
		c.Stop(3)
		err := <-ended
		c.effect(err, machine.ErrNoEffect)
		require.ErrorIs(c.t, err, node.ErrClosed)
		c.agree(map[string]int{"a": 1})
	})
}

func TestAHolderKeepsItsTermWhileTheLeaderChanges(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		holder := c.next(c.lead(c.ctx, 1))
		jobs := c.lead(c.ctx, 2, 3)
		changes := c.Node(2).LeaderChanges()
		for i, id := range []process.ID{1, 2, 3} {
			c.Isolate(id)
			c.submit(id%3+1, "a")
			c.pass(500 * time.Millisecond)
			c.Heal()
			c.pass(2 * time.Second)
			c.do(holder, "b", i+1)
		}
		require.Greater(c.t, c.Node(2).LeaderChanges(), changes)
		require.NoError(c.t, holder.ctx.Err())
		require.Empty(c.t, jobs)
	})
}

func firstVersion(c *machine.Config, _ *counter) { c.FirstVersion = 1 }

// With plain Paxos, p3 then trusts p2, which follows p1.
func TestAHolderThatIsCutFromTheLeaderIsReplaced(t *testing.T) {
	for _, variant := range []string{"fall+spring", "paxos"} {
		t.Run(variant, func(t *testing.T) {
			run(t, nodetest.Config{Variant: variant}, firstVersion, func(c *cluster) {
				old := c.next(c.lead(c.ctx, 3))
				jobs := c.lead(c.ctx, 1, 2)
				c.pass(time.Second)
				require.EqualValues(c.t, 1, c.Node(3).Leader())
				c.Cut(1, 3)
				c.Cut(3, 1)
				cut := time.Now()
				_, err := old.Do(old.ctx, []byte("old"))
				require.ErrorIs(c.t, err, machine.ErrTermEnded)
				c.do(c.next(jobs), "new", 1)
				require.Less(c.t, time.Since(cut), 2*time.Second, "the time is virtual")
			})
		})
	}
}

// blockThird makes the machine of p3 wait at each command, until the function is called.
func blockThird() (prepare func(*machine.Config, *counter), release func()) {
	var gate chan struct{} // It belongs to the bubble.
	return func(c *machine.Config, m *counter) {
		if c.FirstVersion = 1; c.Node.Process == 3 {
			gate = make(chan struct{})
			m.before = func(machine.Command) { <-gate }
		}
	}, func() { close(gate) }
}

func TestAHolderWhoseMachineBlocksIsReplaced(t *testing.T) {
	prepare, release := blockThird()
	run(t, nodetest.Config{}, prepare, func(c *cluster) {
		defer release()
		old := c.next(c.lead(c.ctx, 3))
		jobs := c.lead(c.ctx, 2)
		blocked := time.Now()
		_, err := old.Do(old.ctx, []byte("a"))
		require.ErrorIs(c.t, err, machine.ErrTermEnded)
		c.do(c.next(jobs), "a", 2)
		require.Less(c.t, time.Since(blocked), 2*time.Second, "the time is virtual")
	})
}

func TestAReplicaThatLagsClaimsNoTerm(t *testing.T) {
	prepare, release := blockThird()
	run(t, nodetest.Config{}, prepare, func(c *cluster) {
		first, leave := context.WithCancel(c.ctx)
		holder := c.next(c.lead(first, 1))
		jobs := c.lead(c.ctx, 3)
		c.do(holder, "a", 1)
		c.pass(300 * time.Millisecond)
		leave()
		c.pass(5 * time.Second)
		term := c.status(2).Term
		release()
		require.Equal(c.t, holder.Number(), term)
		c.do(c.next(jobs), "a", 2)
	})
}

func TestAHolderKeepsItsTermWhileAllMachinesAreSlow(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, m *counter) {
		c.FirstVersion = 1
		m.before = func(machine.Command) { _ = wait.For(context.Background(), 4*time.Second) }
	}, func(c *cluster) {
		holder := c.next(c.lead(c.ctx, 3))
		jobs := c.lead(c.ctx, 1, 2)
		for i := range 3 {
			c.do(holder, "a", i+1)
		}
		c.pass(3 * time.Second)
		require.NoError(c.t, holder.ctx.Err())
		require.Empty(c.t, jobs)
	})
}

func TestAHolderKeepsItsTermThroughASlowChangeOfLeader(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) {
		o := c.Node.EffectiveOptions()
		o.Omega.Timeout, o.Omega.Failover = 4*time.Second, omega.ByTimeout
		c.FirstVersion, c.Node.Options = 1, &o
	}, func(c *cluster) {
		holder := c.next(c.lead(c.ctx, 3))
		jobs := c.lead(c.ctx, 2)
		c.pass(time.Second)
		c.Isolate(1)
		isolated := time.Now()
		c.do(holder, "a", 1)
		require.Greater(c.t, time.Since(isolated), 3*time.Second, "the time is virtual")
		c.pass(3 * time.Second)
		require.NoError(c.t, holder.ctx.Err())
		require.Empty(c.t, jobs)
	})
}

func TestLeadReturns(t *testing.T) {
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		r := c.at[1]
		var kept *machine.Term
		require.Equal(c.t, io.EOF, r.Lead(c.ctx, func(ctx context.Context, t *machine.Term) error {
			kept = t
			require.ErrorContains(c.t, r.Lead(ctx, nil), "one call at a time")
			return io.EOF
		}))
		c.fails(kept, "a", machine.ErrNoEffect, machine.ErrTermEnded)
		err := r.Lead(c.within(time.Minute), func(ctx context.Context, t *machine.Term) error {
			require.Equal(c.t, kept.Number()+1, t.Number())
			<-ctx.Done()
			c.do(t, "the term lasts until the job returns", 1)
			return io.EOF
		})
		require.ErrorIs(c.t, err, context.DeadlineExceeded)
		require.NoError(c.t, r.Close())
		require.ErrorIs(c.t, r.Lead(c.ctx, nil), machine.ErrClosed)
	})
}

func TestTheFirstTermWaitsForAllReplicas(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.Stop(3)
		jobs := c.lead(c.ctx, 1)
		c.pass(5 * time.Second)
		require.Empty(c.t, jobs)
		require.Equal(c.t, "p3", c.status(1).Awaits)
		c.Start(3)
		c.do(c.next(jobs), "a", 1)
		c.pass(time.Second)
		for _, id := range c.Processes() {
			s := c.status(id)
			require.Empty(c.t, s.Awaits)
			require.Equal(c.t, []any{uint64(1), process.ID(1)}, []any{s.Term, s.Holder})
		}
	})
}

func TestAFirstVersionNeedsOnlyAMajority(t *testing.T) {
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) {
		c.FirstVersion = 1
	}, func(c *cluster) {
		c.Stop(3)
		require.NoError(c.t, c.Files(3).RemoveAll("p3"))
		c.prepare = nil // The others refuse a replica without FirstVersion, as they do an earlier build.
		c.Start(3)
		c.do(c.next(c.lead(c.ctx, 2)), "a", 1)
		c.fails(c.at[3], "a", machine.ErrNoEffect, node.ErrNoLeader)
	})
}

func TestARemovedHolderIsReplacedByANewcomer(t *testing.T) {
	run(t, nodetest.Config{Spares: 1}, nil, func(c *cluster) {
		c.do(c.next(c.lead(c.ctx, 1)), "a", 1)
		c.Start(4)
		jobs := c.lead(c.ctx, 4)
		c.edit(node.Edit{Add: []process.ID{4}, Remove: []process.ID{1}})
		j := c.next(jobs)
		require.EqualValues(c.t, 2, j.Number())
		c.do(j, "a", 2)
	})
}

// edit changes the members at p2. It may add p4.
func (c *cluster) edit(e node.Edit) {
	c.t.Helper()
	if len(e.Add) > 0 {
		e.Addresses = map[process.ID]string{4: nodetest.Address(4)}
	}
	_, err := c.Node(2).Edit(c.ctx, e)
	require.NoError(c.t, err)
}

func TestARestoredClusterHasHigherTermsThanTheLostOnes(t *testing.T) {
	var file, salvaged bytes.Buffer
	var lost uint64
	term := func(c *cluster) (number uint64) {
		require.NoError(c.t, c.at[1].Lead(c.ctx, func(ctx context.Context, t *machine.Term) error {
			number = t.Number()
			_, err := c.at[1].Backup(ctx, io.Discard)
			if err == nil {
				_, err = t.Do(ctx, []byte("a backup ends no term"))
			}
			return err
		}))
		return number
	}
	run(t, nodetest.Config{Processes: 1}, nil, func(c *cluster) {
		term(c)
		_, err := c.at[1].Backup(c.ctx, &file)
		require.NoError(c.t, err)
		lost = term(c)
		require.EqualValues(c.t, 2, lost)
		c.Stop(1)
		s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
		require.NoError(c.t, err)
		require.NoError(c.t, machine.SalvageBackup(c.ctx, s, 0, newCounter(), &salvaged))
		require.NoError(c.t, s.Close())
	})
	for _, from := range [][]byte{file.Bytes(), salvaged.Bytes()} {
		begin := beginning(t, from, map[process.ID]bool{1: true})
		run(t, nodetest.Config{Processes: 1}, begin, func(c *cluster) {
			began := uint64(time.Now().UnixMicro())
			require.InDelta(c.t, began, term(c), 1e6)
		})
	}
}

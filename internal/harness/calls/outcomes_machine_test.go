package calls_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// counts is a machine that counts each command.
type counts map[string]int

func (m counts) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return nil
}

func (m counts) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }
func (m counts) Restore(r io.Reader) error           { return machine.RestoreMap(m, r) }

// layer is what a program opens on top of a node.
type layer interface {
	io.Closer
	Node() *node.Node
}

// start runs three processes of a layer, and returns the first.
func start[L layer](t *testing.T, open func(node.Config) (L, error)) (*nodetest.Cluster, L) {
	t.Helper()
	var all [4]L
	t.Cleanup(func() {
		for _, l := range all[1:] {
			_ = l.Close() // The cluster has stopped its node, and has reported a failure.
		}
	})
	c := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
		all[c.Process] = must(open(c))
		return all[c.Process].Node(), nil
	}})
	c.AwaitLeader()
	return c, all[1]
}

func newReplica(c node.Config) (*machine.Replica[counts], error) {
	return machine.Open(machine.Config{Node: c, FirstVersion: 1, Clock: time.Now}, counts{})
}

// sceneOf calls an object that sends the commands of a replica.
func sceneOf(ctx context.Context, r *machine.Replica[counts], object any) scene {
	must(r.Do(ctx, nil))
	return scene{
		prepare: func(tr *trial) (any, []any) {
			job := func(context.Context, *machine.Term) error { return nil }
			return object, []any{[]byte(tr.mark), never, job, func(counts) {}, tr.cancelling(nil)}
		},
		interrupt: holdingNode(r.Node()),
		effects: func(tr *trial) (count int) {
			must(r.Do(ctx, nil))
			must(0, r.Read(ctx, func(m counts) { count = m[tr.mark] }))
			return count
		},
	}
}

func openReplica(t *testing.T) scene {
	t.Helper()
	_, r := start(t, newReplica)
	return sceneOf(t.Context(), r, r)
}

// openSession also makes the retry that the manual prescribes.
func openSession(t *testing.T) scene {
	t.Helper()
	_, r := start(t, newReplica)
	session := must(r.Session(t.Context()))
	s := sceneOf(t.Context(), r, session)
	applied := s.effects
	s.effects = func(tr *trial) int {
		count := applied(tr)
		must(session.Do(t.Context(), []byte(tr.mark)))
		assert.Equal(t, 1, applied(tr), "after the retry")
		return count
	}
	return s
}

func openTerm(t *testing.T) scene {
	t.Helper()
	_, r := start(t, newReplica)
	won := make(chan *machine.Term)
	job := func(ctx context.Context, term *machine.Term) error {
		won <- term
		<-ctx.Done()
		return ctx.Err()
	}
	go func() { _ = r.Lead(t.Context(), job) }() // It ends with the test.
	return sceneOf(t.Context(), r, <-won)
}

func openFollower(t *testing.T) scene {
	t.Helper()
	_, f := start(t, func(c node.Config) (*machine.Follower, error) {
		return machine.Follow(machine.Config{Node: c}, counts{})
	})
	return scene{
		prepare:   func(tr *trial) (any, []any) { return f, []any{never.Instance, tr.cancelling(nil)} },
		interrupt: holdingNode(f.Node()),
	}
}

// panicking is a machine that may panic at the command "panic".
type panicking struct {
	counts
	panics bool
}

func (m panicking) Apply(c machine.Command) []byte {
	if m.panics && string(c.Bytes) == "panic" {
		panic("as asked")
	}
	return m.counts.Apply(c)
}

// Only the job's replica panics. If all did, two could stop before the third has learned the command.
func TestAJobSeesTheFailureOfItsOwnReplica(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, r := start(t, func(c node.Config) (*machine.Replica[panicking], error) {
			return machine.Open(machine.Config{Node: c, FirstVersion: 1}, panicking{counts{}, c.Process == 1})
		})
		err := r.Lead(t.Context(), func(ctx context.Context, term *machine.Term) error {
			assert.NoError(t, term.Submit(ctx, []byte("panic"), nil))
			<-ctx.Done()
			_, err := r.Do(ctx, nil)
			assert.ErrorAs(t, err, new(*machine.PanicError))
			return nil
		})
		require.Equal(t, r.Err(), err)
		require.ErrorAs(t, c.AwaitEnd(1), new(*machine.PanicError))
	})
}

func TestAProcessFailsWithTheErrorOfAnotherCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, r := start(t, newReplica)
		_, refused := r.Do(t.Context(), make([]byte, r.CommandLimit()+1))
		require.ErrorIs(t, refused, machine.ErrNoEffect)

		c.Isolate(1)
		ended := make(chan error, 1)
		require.NoError(t, r.Submit(t.Context(), nil, func(_ machine.Result, err error) { ended <- err }))
		r.Node().Fail(errors.Join(errProgram, refused))

		err := <-ended
		assert.ErrorIs(t, err, machine.ErrUnknown)
		assert.ErrorIs(t, err, errProgram)
		assert.NotErrorIs(t, err, machine.ErrNoEffect)
		assert.ErrorIs(t, c.AwaitEnd(1), refused)
	})
}

// The applier refuses an outdated rewind with ErrTermEnded too.
func TestARewindEndsWithTheTermOfItsJob(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, r := start(t, newReplica)
		ctx, cancel := context.WithCancelCause(t.Context())
		cancel(machine.ErrTermEnded)
		_, err := r.RewindTime(ctx)
		require.ErrorIs(t, err, machine.ErrTermEnded)
		require.ErrorIs(t, err, machine.ErrNoEffect)
	})
}

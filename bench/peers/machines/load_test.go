package machines

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
)

// BM1: the check catches View at a process that is cut off, and passes Read. Only the history of both
// processes shows the violation.
func TestStaleReadsAreCaught(t *testing.T) {
	var at [members]replica[tableMachine]
	c := nodetest.New(t, nodetest.Config{Open: func(n node.Config) (*node.Node, error) {
		r, err := machine.Open(machine.Config{Node: n}, tableMachine{newTable()})
		if err != nil {
			return nil, err
		}
		at[n.Process-1].Replica = r
		return r.Node(), nil
	}})
	call := func(s Store, write bool) []operation {
		l := &load{store: s}
		require.NoError(t, l.call(t.Context(), 0, write, time.Time{}))
		return l.history
	}
	c.Isolate(3)
	wrote := call(tableStore{at[0]}, true)
	stale := call(viewingStore{at[2]}, false)
	require.NoError(t, check(stale))
	require.ErrorIs(t, check(append(stale, wrote...)), errNotLinearizable)
	c.Heal()
	require.NoError(t, check(append(call(tableStore{at[2]}, false), wrote...)))
}

// BM1: a write without an answer may take effect late or never, but it cannot be undone.
func TestUnansweredWrite(t *testing.T) {
	history := []operation{{Write: true, Value: 7, Call: 1, Return: never}, {Call: 2, Return: 3}}
	require.NoError(t, check(history))
	history = append(history, operation{Value: 7, Call: 4, Return: 5})
	require.NoError(t, check(history))
	require.ErrorIs(t, check(append(history, operation{Call: 6, Return: 7})), errNotLinearizable)
}

// stalled is a Store that answers no read until ten wait.
type stalled struct {
	Store
	reads atomic.Int64
	ten   chan struct{}
}

func (s *stalled) Read(context.Context, uint64) (uint64, error) {
	if s.reads.Add(1) == 10 {
		close(s.ten)
	}
	<-s.ten
	return 0, nil
}

// BM2: an open loop goes on without answers, and each of its reads has a latency.
func TestOpenLoop(t *testing.T) {
	s := &stalled{ten: make(chan struct{})}
	l := startLoad(t.Context(), s, work{At: []int{0}, ReadRate: openRate, Timed: true}, 0)
	<-s.ten
	require.NoError(t, l.stop())
	var p period
	l.cut(&p)
	latency := bench.NewHistogram()
	require.NoError(t, bench.UnpackHistogram(latency, p.Latency))
	require.Equal(t, s.reads.Load(), latency.TotalCount())
}

// deposed is a Store that loses each write.
type deposed struct{ Store }

func (deposed) Write(context.Context, []byte) error { return ErrLost }

// A write that a peer loses does not end the load. The period counts it, and the table shows it.
func TestLostWrites(t *testing.T) {
	l := startLoad(t.Context(), deposed{}, work{At: []int{0}, Callers: 1, Writes: 1}, 0)
	require.NoError(t, l.stop())
	var p period
	l.cut(&p)
	require.Positive(t, p.Lost)
	require.Zero(t, p.Writes)

	found, m := figures{}, mix{64, 10}
	turn := trial{system: "peer", found: found}
	turn.note(m, "reads", 1)
	require.NotContains(t, found.rate("peer", m), "void")
	turn.note(m, "deposed", 1)
	require.Contains(t, found.rate("peer", m), "void")
	require.Contains(t, found.ratio(ours, "peer", m), "void")
}

//go:build unix

package stream_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/internal/rows"
	"paxon/node/memory"
	"paxon/node/stream"
	"paxon/process"
	"paxon/seasons/table"
)

// member is a process with all that it has delivered.
type member struct {
	*stream.Stream
	mu       sync.Mutex
	changed  *sync.Cond
	payloads []string
	missed   uint64
	leader   process.ID
}

func formatted(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, stream.Format(dir, 3, rows.MinRing))
	return dir
}

// open starts a process that suspects only those which have closed.
func open(t *testing.T, dir string, p process.ID) *member {
	t.Helper()
	m := &member{}
	m.changed = sync.NewCond(&m.mu)
	note := func(change func()) {
		m.mu.Lock()
		defer m.mu.Unlock()
		change()
		m.changed.Broadcast()
	}
	var err error
	m.Stream, err = stream.Open(stream.Config{
		Dir: dir, Processes: 3, Process: p, Timeout: time.Hour, Spin: -1,
		Deliver: func(e table.Entry) {
			note(func() { m.payloads, m.missed = append(m.payloads, string(e.Payload)), m.missed+e.Missed })
		},
		LeaderChanged: func(p process.ID) { note(func() { m.leader = p }) },
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, m.Close()) })
	return m
}

func (m *member) await(condition func() bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for !condition() {
		m.changed.Wait()
	}
}

func (m *member) follows(p process.ID) { m.await(func() bool { return m.leader == p }) }

// upTo returns all payloads, once the last one is delivered.
func (m *member) upTo(last string) (all []string) {
	m.await(func() bool {
		all = m.payloads
		return len(all) > 0 && all[len(all)-1] == last
	})
	return all
}

func (m *member) say(t *testing.T, payload string) table.Position {
	t.Helper()
	at, err := m.Broadcast(t.Context(), []byte(payload))
	require.NoError(t, err)
	return at
}

// laps are payloads that fill a ring several times.
func laps(prefix string) (all [][]byte) {
	for i := range 200 {
		all = append(all, fmt.Appendf(nil, "%s %100d", prefix, i))
	}
	return all
}

func TestAllDeliverTheSame(t *testing.T) {
	dir := formatted(t)
	p1, p2, p3 := open(t, dir, 1), open(t, dir, 2), open(t, dir, 3)
	p1.follows(1)
	require.EqualValues(t, 0, p1.say(t, "first"))
	require.EqualValues(t, table.Header+5, p1.say(t, ""))
	var callers sync.WaitGroup
	for _, name := range []string{"a", "b", "c"} {
		callers.Go(func() {
			n, err := p1.BroadcastAll(t.Context(), laps(name))
			assert.NoError(t, err)
			assert.Equal(t, 200, n)
		})
	}
	callers.Wait()
	p1.say(t, "last")
	require.Len(t, p1.upTo("last"), 603)
	require.Equal(t, p1.upTo("last"), p2.upTo("last"))
	require.Equal(t, p1.upTo("last"), p3.upTo("last"))

	_, err := p2.Broadcast(t.Context(), nil)
	require.Equal(t, &stream.NotLeaderError{Leader: 1}, err)
	_, err = p1.Broadcast(t.Context(), make([]byte, table.MaxPayload(rows.MinRing)+1))
	require.ErrorContains(t, err, "2045 bytes: expected at most 2044")
}

func TestALeaderClosesAndReturns(t *testing.T) {
	dir := formatted(t)
	p1, p2, p3 := open(t, dir, 1), open(t, dir, 2), open(t, dir, 3)
	p1.follows(1)
	p1.say(t, "one")
	require.NoError(t, p1.Close())
	_, err := p1.Broadcast(t.Context(), nil)
	require.ErrorIs(t, err, stream.ErrClosed)
	<-p1.Done()
	p2.follows(2)
	p2.say(t, "two")
	require.Equal(t, []string{"one", "two"}, p3.upTo("two"))

	p1 = open(t, dir, 1)
	require.Equal(t, []string{"two"}, p1.upTo("two"), "it goes on where it was")
	require.EqualValues(t, 2, p1.Leader())

	require.NoError(t, p1.Close())
	_, err = p2.BroadcastAll(t.Context(), laps("a"))
	require.NoError(t, err)
	p2.say(t, "three")
	p1 = open(t, dir, 1)
	tail := p1.upTo("three")
	all := p2.upTo("three")
	require.Equal(t, all[len(all)-len(tail):], tail)
	require.EqualValues(t, (201-len(tail))*(table.Header+102), p1.missed)
}

func TestABroadcastWithoutAMajority(t *testing.T) {
	dir := formatted(t)
	p1, p2 := open(t, dir, 1), open(t, dir, 2)
	p1.follows(1)
	p1.say(t, "one")
	require.NoError(t, p2.Close())
	ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	n, err := p1.BroadcastAll(ctx, [][]byte{[]byte("two")})
	require.ErrorIs(t, err, context.DeadlineExceeded)
	require.Zero(t, n)

	// A bare log in the place of p3 takes the epoch away once the next entry is in flight.
	set, err := memory.Open(memory.Config{
		Dir: dir, Cluster: "stream", Content: rows.Content, Processes: []process.ID{1, 2, 3}, Process: 3,
	})
	require.NoError(t, err)
	defer set.Close()
	r, err := rows.New(set, 3)
	require.NoError(t, err)
	before, failed := r.Load(1, table.Received), make(chan error)
	go func() {
		_, err := p1.Broadcast(t.Context(), []byte("three"))
		failed <- err
	}()
	for r.Arm(); r.Load(1, table.Received) == before; r.Arm() {
		r.Sleep(time.Hour)
	}
	table.New(r, nil).Lead()
	require.ErrorIs(t, <-failed, stream.ErrUnknown)
}

func TestMistakes(t *testing.T) {
	dir := formatted(t)
	require.ErrorAs(t, stream.Format(dir, 3, rows.MinRing), new(*memory.FormattedError))
	require.ErrorContains(t, stream.Format(t.TempDir(), 0, rows.MinRing), "0 processes: expected 1 to 64")
	require.ErrorContains(t, stream.Format(t.TempDir(), 3, 5000), "expected a multiple of 4 KiB")
	open(t, dir, 1)
	for want, c := range map[string]stream.Config{
		"call Format first":           {Dir: t.TempDir(), Processes: 3, Process: 2},
		"process 4: expected 1 to 3":  {Dir: dir, Processes: 3, Process: 4},
		"has processes [p1 p2 p3]":    {Dir: dir, Processes: 2, Process: 2},
		"-1s: expected at least 1ms":  {Dir: dir, Processes: 3, Process: 2, Timeout: -time.Second},
		durable.ErrLocked.Error():     {Dir: dir, Processes: 3, Process: 1},
		"65 processes: expected 1 to": {Dir: dir, Processes: 65, Process: 1},
	} {
		_, err := stream.Open(c)
		require.ErrorContains(t, err, want)
	}
}

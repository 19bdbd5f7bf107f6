package handover_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/kv/internal/handover"
	"paxon/kv/ordered"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/seasons/generalized"
)

const (
	ttl  = 20 * time.Second
	mark = 0x9e3779b97f4a7c15
)

type engine interface {
	kv.Engine
	Node() *node.Node
	Status(ctx context.Context) (machine.Status, error)
	Close() error
}

var engines = map[string]func(node.Config) (engine, error){
	"ordered": func(c node.Config) (engine, error) {
		return ordered.Open(machine.Config{Node: c, ImageBytes: c.RetainBytes})
	},
	"generalized": func(c node.Config) (engine, error) { return commuting.Open(c, generalized.Unique) },
}

// store is three processes as package host joins them, in virtual time.
type store struct {
	*nodetest.Cluster
	t       *testing.T
	engines [4]engine
	expiry  [4]*kv.Expiry
	wrong   atomic.Pointer[[4]time.Duration] // How far each clock is ahead.
}

func each(t *testing.T, test func(s *store)) {
	t.Helper()
	for name, open := range engines {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				<-time.After(time.Until(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)))
				s := &store{t: t}
				s.wrong.Store(new([4]time.Duration))
				s.Cluster = nodetest.New(t, nodetest.Config{
					Open: func(c node.Config) (*node.Node, error) { return s.open(c, open) },
				})
				s.AwaitLeader()
				test(s)
			})
		})
	}
}

func (s *store) open(c node.Config, open func(node.Config) (engine, error)) (*node.Node, error) {
	var server handover.Server
	c.RetainBytes, c.Options.Limits.CheckpointBytes = 4<<10, 4<<10
	c.Stream = server.Serve
	e, err := open(c)
	if err != nil {
		return nil, err
	}
	x := kv.NewExpiry(e, time.Second, c.Logger)
	x.UseClocks(skewed{e.Node(), c.Process, &s.wrong}.clocks)
	server.Offer(x)
	ctx, cancel := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { x.Run(ctx) })
	running.Go(func() {
		<-e.Node().Done()
		cancel()
	})
	asked := make(chan struct{})
	running.Go(func() { handover.Run(ctx, e.Node(), x, c.Logger, func() { close(asked) }) })
	<-asked
	s.t.Cleanup(func() {
		_ = e.Close() // The error says that the test has killed it.
		running.Wait()
	})
	s.engines[c.Process], s.expiry[c.Process] = e, x
	return e.Node(), nil
}

func (s *store) set(key string, v kv.Value) kv.Item {
	s.t.Helper()
	item, _, err := s.engines[1].Change(s.t.Context(), key, func(kv.Item) (kv.Item, any) {
		return kv.Item{Exists: true, Value: v.Encode()}, nil
	})
	require.NoError(s.t, err)
	s.expiry[1].Changed(key, item)
	return item
}

// endsAt checks that the key "lock" exists until a time, and is gone so much later.
func (s *store) endsAt(end time.Time, late time.Duration) {
	s.t.Helper()
	for _, after := range []time.Duration{-100 * time.Millisecond, late} {
		require.Positive(s.t, time.Until(end.Add(after)))
		<-time.After(time.Until(end.Add(after)))
		item, err := s.engines[3].Read(s.t.Context(), "lock")
		require.NoError(s.t, err)
		require.Equal(s.t, after < 0, item.Exists, "%v after its end", after)
	}
}

func TestRollingRestart(t *testing.T) {
	each(t, func(s *store) {
		t := s.t
		item, end := s.set("lock", kv.Value{TTL: ttl, Mark: mark}), time.Now().Add(ttl)
		<-time.After(ttl / 2)
		for _, p := range s.Processes() {
			s.Kill(p)
			s.Start(p)
			require.InDelta(t, time.Until(end), s.expiry[p].RemainingUnseen("lock", item), 1e8)
		}
		s.endsAt(end, 2*time.Second)
	})
}

// TestAway sets a key while p3 is away. Afterwards only p3 can know its time. If p3 was down, it gets the key
// in an image. Otherwise its connections stall, and no new one makes it ask.
func TestAway(t *testing.T) {
	for _, down := range []bool{true, false} {
		each(t, func(s *store) {
			t := s.t
			if s.Isolate(3); down {
				s.Kill(3)
			}
			s.set("lock", kv.Value{TTL: ttl, Mark: mark})
			end := time.Now().Add(ttl)
			for range 40 {
				s.set("filler", kv.Value{Data: make([]byte, 1<<10)})
				s.set("filler", kv.Value{})
				<-time.After(ttl / 80)
			}
			if s.Heal(); down {
				s.Start(3)
			}
			<-time.After(4 * time.Second)
			status, err := s.engines[3].Status(t.Context())
			require.NoError(t, err)
			require.Equal(t, down, status.Fetched > 0)
			s.Kill(1, 2)
			s.Start(1, 2)
			s.endsAt(end, 2*time.Second)
		})
	}
}

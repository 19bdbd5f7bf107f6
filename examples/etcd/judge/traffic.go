package main

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	"go.etcd.io/etcd/tests/v3/robustness/traffic"
	"golang.org/x/time/rate"
)

const (
	// calmWrites is how many writes the traffic makes before each fault, and after the last.
	calmWrites = 50
	// faultyWrites is the most that it makes during a fault and the recovery.
	faultyWrites = 250
)

func trafficNames() []string { return []string{"etcd", "kubernetes"} }

func trafficOf(name string) traffic.Traffic {
	if name == "etcd" {
		return traffic.EtcdPutDeleteLease
	}
	return traffic.Kubernetes
}

// pace bounds the history by its writes, however slow the machine is. Each put of etcd's traffic takes a
// request id for its value, and waits here for a token.
type pace struct {
	identity.Provider
	tokens chan struct{}
	ended  <-chan struct{}
	taken  atomic.Int64
}

func (p *pace) NewRequestID() int {
	select {
	case <-p.tokens:
		p.taken.Add(1)
	case <-p.ended:
	}
	return p.Provider.NewRequestID()
}

// calm lets the traffic make calmWrites, and allows it faultyWrites after them.
func (t *trial) calm(ctx context.Context) error {
	goal := t.pace.taken.Load() + calmWrites
	for range cap(t.pace.tokens) - len(t.pace.tokens) {
		t.pace.tokens <- struct{}{}
	}
	return t.insist(ctx, "the traffic goes on", func(context.Context) error {
		if lacking := goal - t.pace.taken.Load(); lacking > 0 {
			return fmt.Errorf("%d of %d writes are missing", lacking, calmWrites)
		}
		return nil
	})
}

// startTraffic starts etcd's clients with etcd's profiles. They end once finish is closed.
func (t *trial) startTraffic(ctx context.Context, group *sync.WaitGroup, finish <-chan struct{}) error {
	traffic.RequestTimeout = t.requestTime
	t.pace = &pace{
		Provider: t.clients.IdentityProvider(), tokens: make(chan struct{}, calmWrites+faultyWrites),
		ended: finish,
	}
	calls, watches := traffic.KeyValueMedium, traffic.WatchDefault
	limiter := rate.NewLimiter(rate.Limit(calls.MaximalQPS), calls.MemberClientCount)
	keys, objects := traffic.NewKeyStore(10, "key"), traffic.NewKubernetesStorage()
	kind, at := trafficOf(t.verdict.traffic), t.endpoints()
	compactor, err := t.clients.NewClient(at)
	if err != nil {
		return err
	}
	group.Go(func() {
		p := traffic.RunCompactLoopParam{Period: traffic.CompactionDefault.Period, Finish: finish}
		for !completes(func() { kind.RunCompactLoop(ctx, compactor, p) }) {
			t.log.Info("The first endpoint is behind the last compaction, or has lost its key")
		}
	})
	return errors.Join(
		traffic.SimulateKeyValueTraffic(ctx, group, &calls, at, t.clients, kind, traffic.RunTrafficLoopParam{
			QPSLimiter: limiter, IDs: t.pace, LeaseIDStorage: identity.NewLeaseIDStorage(),
			KeyStore: keys, Storage: objects, Finish: finish,
			NonUniqueRequestConcurrencyLimiter: traffic.NewConcurrencyLimiter(
				calls.MaxNonUniqueRequestConcurrency),
		}),
		traffic.SimulateWatchTraffic(ctx, group, &watches, at, t.clients, kind, traffic.RunWatchLoopParam{
			Config: watches, QPSLimiter: limiter, KeyStore: keys, Storage: objects, Finish: finish,
			Logger: t.log,
		}),
	)
}

// completes runs etcd's loop of compactions, and reports whether that has ended in order. The loop draws a
// revision between its last one and that of the first endpoint, and panics if that endpoint lags. That of
// Kubernetes panics if its own key is lost, which the checker must then find in the history.
func completes(loop func()) bool {
	defer func() {
		const lags = "invalid argument to Int63n"
		const lost = "runtime error: index out of range [0] with length 0"
		if reason := recover(); reason != nil && reason != lags && fmt.Sprint(reason) != lost {
			panic(reason)
		}
	}()
	loop()
	return true
}

// follow watches all keys until ctx ends, and asks for progress notifications. It notes its last event.
func follow(ctx context.Context, c *client.RecordingClient, reached *atomic.Int64) {
	ticks := time.Tick(100 * time.Millisecond)
	next := int64(2)
	for responses := c.Watch(ctx, "", next, true, true, true); ctx.Err() == nil; {
		select {
		case <-ticks:
			_ = c.RequestProgress(ctx) // The next tick asks again.
		case r, open := <-responses:
			if !open {
				responses = c.Watch(ctx, "", next, true, true, true)
			}
			next = max(next, r.CompactRevision)
			for _, e := range r.Events {
				next = e.Kv.ModRevision + 1
				reached.Store(e.Kv.ModRevision)
			}
		}
	}
}

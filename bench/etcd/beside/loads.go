package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"golang.org/x/sync/errgroup"
)

const (
	// The store has so many keys of 8 bytes, with values of so many bytes.
	keys, valueBytes = 10_000, 256
	// attemptTime is how long a client waits for a put while the leader is killed, before it sends another.
	attemptTime = 100 * time.Millisecond
)

// load is one kind of measurement.
type load struct {
	name string
	run  measure
}

// measure loads a cluster for about so long.
type measure func(ctx context.Context, c *cluster, d time.Duration) ([]figure, error)

// newClient returns the function that makes one request of client i.
type newClient func(to *clientv3.Client, i int) func(context.Context) error

// loads returns all in their order. The last one leaves the cluster without one member.
func loads() (all []load) {
	for _, kind := range []struct {
		name   string
		client newClient
	}{{"put", putter}, {"range", ranger}, {"txn", updater}} {
		for _, clients := range []int{1, 64, 512} {
			name := fmt.Sprintf("%s × %d", kind.name, clients)
			all = append(all, load{name, throughput(kind.client, clients)})
		}
	}
	return append(all, load{"watch", watchDelay}, load{"leader killed", outage})
}

func key(i int) string { return fmt.Sprintf("%08d", i) }
func value() string    { return strings.Repeat("v", valueBytes) }

func fill(ctx context.Context, to *clientv3.Client) error {
	const batch = 100
	for first := 0; first < keys; first += batch {
		var puts []clientv3.Op
		for i := range batch {
			puts = append(puts, clientv3.OpPut(key(first+i), value()))
		}
		if _, err := to.Txn(ctx).Then(puts...).Commit(); err != nil {
			return err
		}
	}
	return nil
}

func putter(to *clientv3.Client, _ int) func(context.Context) error {
	v := value()
	return func(ctx context.Context) error {
		_, err := to.Put(ctx, key(rand.N(keys)), v)
		return err
	}
}

func ranger(to *clientv3.Client, _ int) func(context.Context) error {
	return func(ctx context.Context) error {
		r, err := to.Get(ctx, key(rand.N(keys)))
		if err == nil && (len(r.Kvs) != 1 || len(r.Kvs[0].Value) != valueBytes) {
			err = fmt.Errorf("a range has found %v: expected one key with its value", r.Kvs)
		}
		return err
	}
}

// updater changes a key of its own as Kubernetes does. Its first attempt tells it the key's revision.
func updater(to *clientv3.Client, i int) func(context.Context) error {
	k, v, revision := key(i), value(), int64(0)
	return func(ctx context.Context) error {
		r, err := to.Txn(ctx).If(clientv3.Compare(clientv3.ModRevision(k), "=", revision)).
			Then(clientv3.OpPut(k, v)).Else(clientv3.OpGet(k)).Commit()
		switch {
		case err != nil:
			return err
		case r.Succeeded:
			revision = r.Header.Revision
		case revision == 0:
			revision = r.Responses[0].GetResponseRange().Kvs[0].ModRevision
		default:
			return fmt.Errorf("key %s has changed since revision %d: expected no other writer", k, revision)
		}
		return nil
	}
}

// throughput spreads clients over the members, the first at the leader. Each has one request in flight.
func throughput(client newClient, clients int) measure {
	return func(ctx context.Context, c *cluster, d time.Duration) ([]figure, error) {
		processes, err := c.leaderFirst(ctx)
		if err != nil {
			return nil, err
		}
		var done atomic.Int64
		var over atomic.Bool
		ctx, cancel := context.WithCancelCause(ctx)
		defer cancel(nil)
		defer time.AfterFunc(2*d+patience, func() { cancel(nil) }).Stop() // A deadline would be sent along.
		group, ctx := errgroup.WithContext(ctx)
		for i := range clients {
			request := client(processes[i%members].Client, i)
			group.Go(func() (err error) {
				for err == nil && !over.Load() {
					err = request(ctx)
					done.Add(1)
				}
				return err
			})
		}
		figures, err := sample(c, &done, d)
		over.Store(true)
		return figures, errors.Join(group.Wait(), err)
	}
}

// sample measures a load that runs, after a quarter of the time for warming up.
func sample(c *cluster, done *atomic.Int64, d time.Duration) ([]figure, error) {
	time.Sleep(d / 4)
	before, err := c.used()
	first, began := done.Load(), time.Now()
	time.Sleep(d)
	requests, took := float64(done.Load()-first), time.Since(began)
	after, laterErr := c.used()
	return []figure{
		{"requests a second", requests / took.Seconds()},
		{"µs of the servers' CPU each", float64((after - before).Microseconds()) / requests},
	}, errors.Join(err, laterErr)
}

// watchDelay is the time from the call of a put at the leader to its event at a follower.
func watchDelay(ctx context.Context, c *cluster, d time.Duration) ([]figure, error) {
	ctx, cancel := context.WithTimeout(ctx, d+patience)
	defer cancel()
	processes, err := c.leaderFirst(ctx)
	if err != nil {
		return nil, err
	}
	const watched = "watched"
	events := processes[1].Watch(ctx, watched, clientv3.WithCreatedNotify())
	<-events
	var delays []time.Duration
	for end := time.Now().Add(d); len(delays) == 0 || time.Now().Before(end); {
		began, put := time.Now(), make(chan error, 1)
		go func() {
			_, err := processes[0].Put(ctx, watched, value())
			put <- err
		}()
		r := <-events
		delays = append(delays, time.Since(began))
		if err := <-put; err != nil || len(r.Events) != 1 {
			return nil, errors.Join(fmt.Errorf("%d events: expected 1", len(r.Events)), err, r.Err())
		}
	}
	slices.Sort(delays)
	return []figure{
		{"median delay, ms", milliseconds(delays[len(delays)/2])},
		{"99th percentile, ms", milliseconds(delays[len(delays)*99/100])},
	}, nil
}

// outage is the longest time between two acknowledged puts at a follower, around a SIGKILL of the leader.
func outage(ctx context.Context, c *cluster, d time.Duration) ([]figure, error) {
	ctx, cancel := context.WithTimeout(ctx, d+patience)
	defer cancel()
	processes, err := c.leaderFirst(ctx)
	if err != nil {
		return nil, err
	}
	leader := processes[0].child
	defer time.AfterFunc(d/4, leader.Kill).Stop()
	put, last, longest := putter(processes[1].Client, 0), time.Now(), time.Duration(0)
	for after := 0; after < 100; {
		attempt, cancel := context.WithTimeout(ctx, attemptTime)
		err := put(attempt)
		if cancel(); ctx.Err() != nil {
			return nil, fmt.Errorf("the survivors do not serve: %w", ctx.Err())
		}
		if err == nil {
			longest, last = max(longest, time.Since(last)), time.Now()
		}
		if err == nil && leader.Killed() {
			after++
		}
	}
	return []figure{{"longest wait, ms", milliseconds(longest)}}, nil
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

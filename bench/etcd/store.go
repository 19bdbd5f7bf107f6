package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"paxon/bench/tables"
)

// store is three members and their clients.
type store struct {
	group     *group
	endpoints []string
	value     string
}

// OpenStore implements tables.Peer. As in `paxon kv`, no link lies between the members. Etcd has its default
// time-outs.
func (peer) OpenStore(ctx context.Context, dir string) (tables.Store, error) {
	here := tables.Places{Dir: dir, Region: make([]int, tables.Regions)}
	timing := tables.Timing{Heartbeat: 100 * time.Millisecond, Election: time.Second}
	g, err := open(ctx, here, timing, false)
	if err != nil {
		return nil, err
	}
	s := &store{group: g}
	for _, c := range g.clients {
		s.endpoints = append(s.endpoints, c.Endpoints()...)
	}
	return s, nil
}

// Close implements tables.Store.
func (s *store) Close() error { return s.group.close() }

// Fill implements tables.Store.
func (s *store) Fill(ctx context.Context, keys, size int) error {
	const together = 100 // etcd takes 128 at a time.
	s.value = strings.Repeat("x", size)
	for first := 0; first < keys; first += together {
		var puts []clientv3.Op
		for k := first; k < min(first+together, keys); k++ {
			puts = append(puts, clientv3.OpPut(tables.KeyOf(uint64(k)), s.value))
		}
		if _, err := s.group.clients[0].Txn(ctx).Then(puts...).Commit(); err != nil {
			return err
		}
	}
	return nil
}

// A connection carries so many clients at most, as in the documentation of etcd's own benchmark.
const clientsEach = 10

// Load implements tables.Store.
func (s *store) Load(ctx context.Context, l tables.Load) (speed tables.Speed, err error) {
	connections, err := s.connect(l)
	if err != nil {
		return speed, err
	}
	defer func() {
		for _, c := range connections {
			if failed := c.Close(); !errors.Is(failed, context.Canceled) {
				err = errors.Join(err, failed)
			}
		}
	}()
	if l.Workload != "" {
		clients := make([]tables.Records, l.Clients)
		for n := range clients {
			clients[n] = records{connections[n%len(connections)]}
		}
		return tables.Drive(ctx, l, clients)
	}
	return tables.Loop(ctx, l, func(ctx context.Context, client int) (err error) {
		c, key := connections[client%len(connections)], tables.KeyOf(rand.Uint64N(uint64(l.Keys)))
		if l.Write {
			_, err = c.Put(ctx, key, s.value)
		} else {
			_, err = c.Get(ctx, key)
		}
		return err
	})
}

// connect makes the connections of a load. The clients of one share it.
func (s *store) connect(l tables.Load) (all []*clientv3.Client, err error) {
	for i := range (l.Clients + clientsEach - 1) / clientsEach {
		at := s.endpoints[0]
		if l.Spread {
			at = s.endpoints[i%len(s.endpoints)]
		}
		c, err := clientv3.New(clientv3.Config{Endpoints: []string{at}, Logger: zap.NewNop()})
		if err != nil {
			return all, err
		}
		all = append(all, c)
	}
	return all, nil
}

// records is a connection that clients of a workload share.
type records struct{ client *clientv3.Client }

// Read implements tables.Records. Like all reads of etcd by default, it is linearizable.
func (r records) Read(ctx context.Context, key string) ([]byte, error) {
	found, err := r.client.Get(ctx, key)
	if err != nil || len(found.Kvs) == 0 {
		return nil, err
	}
	return found.Kvs[0].Value, nil
}

// Write implements tables.Records.
func (r records) Write(ctx context.Context, key string, value []byte) error {
	_, err := r.client.Put(ctx, key, string(value))
	return err
}

package main

import (
	"context"
	"fmt"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"paxon/bench/tables"
)

// peer is etcd for tables.Serve.
type peer struct{}

// Open implements tables.Peer.
func (peer) Open(ctx context.Context, p tables.Places, t tables.Timing) (all tables.Group, err error) {
	g, err := open(ctx, p, t, true)
	if err != nil {
		return all, err
	}
	all = tables.Group{Links: g.links, Close: g.close}
	for i, client := range g.clients {
		key := fmt.Sprintf("counter %d", i)
		all.Clients = append(all.Clients, func(ctx context.Context) error {
			return round(ctx, client, key, p.Patience())
		})
	}
	return all, nil
}

// round reads a counter, adds one, and writes it if no other client has written since. It repeats this
// until the write is acknowledged, because a request may be lost with a leader.
func round(ctx context.Context, c *clientv3.Client, key string, patience time.Duration) error {
	for {
		done, err := try(ctx, c, key, patience)
		if err == nil && done {
			return nil
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
}

func try(
	ctx context.Context, c *clientv3.Client, key string, patience time.Duration,
) (done bool, err error) {
	ctx, stop := context.WithTimeout(ctx, patience)
	defer stop()
	read, err := c.Get(ctx, key)
	if err != nil {
		return false, err
	}
	n, revision := 0, int64(0)
	if len(read.Kvs) > 0 {
		revision = read.Kvs[0].ModRevision
		if n, err = strconv.Atoi(string(read.Kvs[0].Value)); err != nil {
			return false, err
		}
	}
	written, err := c.Txn(ctx).
		If(clientv3.Compare(clientv3.ModRevision(key), "=", revision)).
		Then(clientv3.OpPut(key, strconv.Itoa(n+1))).Commit()
	if err != nil {
		return false, err
	}
	return written.Succeeded, nil
}

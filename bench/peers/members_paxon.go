package main

import (
	"context"
	"errors"

	"paxon/node"
	"paxon/process"
)

// paxonEdits is the default variant of Paxon. A step is one edit.
type paxonEdits struct {
	dir       string
	addresses []string
	nodes     [lastProcess + 1]*node.Node
}

func newPaxonEdits(dir string, addresses []string) editable {
	return &paxonEdits{dir: dir, addresses: addresses}
}

func (c *paxonEdits) start(id int) (err error) {
	_, peers := c.processes([]int{1, 2, 3, id})
	c.nodes[id], err = node.Open(node.Config{
		Cluster: "members", Process: process.ID(id), Dir: dirOf(c.dir, id), Peers: peers, Join: id > members,
		Log: "error",
	})
	return err
}

func (c *paxonEdits) stop(id int) error {
	if err := c.nodes[id].Close(); !errors.Is(err, node.ErrRemoved) {
		return err
	}
	return nil
}

func (c *paxonEdits) watch(ctx context.Context) error {
	ids, addresses := c.processes([]int{watcher})
	if _, err := c.nodes[1].Edit(ctx, node.Edit{Learn: ids, Addresses: addresses, Leader: 1}); err != nil {
		return err
	}
	return c.nodes[watcher].AwaitLeader(ctx)
}

func (c *paxonEdits) write(ctx context.Context, payload []byte) error {
	_, err := c.nodes[watcher].Broadcast(ctx, payload)
	return err
}

func (c *paxonEdits) change(ctx context.Context, s editStep) error {
	e := node.Edit{Leader: process.ID(s.leader)}
	e.Remove, _ = c.processes(s.remove)
	e.Add, e.Addresses = c.processes(s.add)
	_, err := c.nodes[watcher].Edit(ctx, e)
	return err
}

func (c *paxonEdits) processes(some []int) (ids []process.ID, addresses map[process.ID]string) {
	addresses = map[process.ID]string{}
	for _, id := range some {
		ids, addresses[process.ID(id)] = append(ids, process.ID(id)), c.addresses[id-1]
	}
	return ids, addresses
}

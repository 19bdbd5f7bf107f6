package main

import (
	"context"
	"fmt"
	"time"

	"paxon/bench"
)

// role is what a request makes of a process of Raft.
type role int

const (
	learner role = iota
	voter
	removed
)

// raftCluster is a cluster of Raft, which changes one process at a time. Its requests may be lost.
type raftCluster interface {
	start(id int) error
	stop(id int) error
	write(ctx context.Context, payload []byte) error
	// leader is that of process 1, or of the watcher once that has applied something. It is 0 for none.
	leader() int
	// request asks the leader for a change, and reports whether that is made.
	request(ctx context.Context, leader, id int, r role) bool
	// transfer asks the leader to hand over.
	transfer(ctx context.Context, leader, to int)
	// applied counts the writes that a process has applied.
	applied(id int) uint64
}

// stepwise takes a step as the manuals of etcd and dragonboat advise: add a learner, wait until it has caught
// up, promote it, transfer the leadership, and then remove.
type stepwise struct{ raftCluster }

// requestTime is the time after which a request is repeated.
const requestTime = 200 * time.Millisecond

func (c stepwise) watch(ctx context.Context) error {
	if err := c.lead(ctx, 1); err != nil {
		return err
	}
	if err := c.make(ctx, watcher, learner); err != nil {
		return err
	}
	return c.insist(ctx, "a first write", func(ctx context.Context, _ int) bool {
		return c.write(ctx, make([]byte, editPayload)) == nil
	})
}

func (c stepwise) change(ctx context.Context, s editStep) error {
	for _, id := range s.add {
		if err := c.make(ctx, id, learner); err != nil {
			return err
		}
		var goal uint64
		err := bench.Until(ctx, "the learner", func() (bool, error) {
			reached := goal > 0 && c.applied(id) >= goal
			goal = c.applied(watcher)
			return reached, nil
		})
		if err != nil {
			return err
		}
		if err := c.make(ctx, id, voter); err != nil {
			return err
		}
	}
	if s.leader != 0 {
		if err := c.lead(ctx, s.leader); err != nil {
			return err
		}
	}
	for _, id := range s.remove {
		if err := c.make(ctx, id, removed); err != nil {
			return err
		}
	}
	return nil
}

func (c stepwise) make(ctx context.Context, id int, r role) error {
	return c.insist(ctx, fmt.Sprintf("the role %d of %d", r, id), func(ctx context.Context, leader int) bool {
		return c.request(ctx, leader, id, r)
	})
}

func (c stepwise) lead(ctx context.Context, id int) error {
	return c.insist(ctx, fmt.Sprint("the leader ", id), func(ctx context.Context, leader int) bool {
		c.transfer(ctx, leader, id)
		return bench.Until(ctx, "", func() (bool, error) { return c.leader() == id, nil }) == nil
	})
}

// insist repeats an attempt, whenever there is a leader, until it succeeds.
func (c stepwise) insist(
	ctx context.Context, what string, try func(ctx context.Context, leader int) bool,
) error {
	return bench.Until(ctx, what, func() (bool, error) {
		ctx, cancel := context.WithTimeout(ctx, requestTime)
		defer cancel()
		leader := c.leader()
		return leader != 0 && try(ctx, leader), nil
	})
}

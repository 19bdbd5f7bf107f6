package main

import (
	"context"
	"errors"
	"time"

	"paxon/bench"
)

// errMayBeLost is the answer to a proposal that Raft may have dropped.
var errMayBeLost = errors.New("the proposal may be lost: send it again")

// Forwards implements bench.Survivor.
func (*etcdNode) Forwards() bool { return true }

// Resign implements bench.Survivor. Like etcd's server, it transfers the leadership and waits for the
// successor.
func (n *etcdNode) Resign(ctx context.Context) error {
	if n.lead.Load() != n.id {
		return nil
	}
	return bench.Until(ctx, "a successor", func() (bool, error) {
		n.inbox.resign()
		lead := n.lead.Load()
		return lead != n.id && lead != 0, context.Cause(n.failed)
	})
}

// survive is the part of a turn that only faults need. It begins a transfer of the leadership, and gives up
// proposals that have waited for too long.
func (n *etcdNode) survive() {
	if n.mail.resign && n.lead.Load() == n.id {
		n.raw.TransferLeader(n.id%members + 1)
	}
	if n.waited += n.mail.ticks; len(n.pending) == 0 || time.Duration(n.waited-1)*n.ticks >= n.patience {
		n.refuse()
	}
}

// refuse gives all pending proposals back to the client.
func (n *etcdNode) refuse() {
	bench.Finish(n.pending, errMayBeLost)
	n.pending, n.waited = n.pending[len(n.pending):], 0
}

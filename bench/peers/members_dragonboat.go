package main

import (
	"context"
	"sync/atomic"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/statemachine"

	"paxon/bench"
)

// dragonboatEdits is dragonboat with the settings of dragonboatSystem.
type dragonboatEdits struct {
	dir       string
	addresses []string
	hosts     [lastProcess + 1]*dragonboat.NodeHost
	machines  [lastProcess + 1]countingMachine
}

func newDragonboatEdits(dir string, addresses []string) editable {
	return stepwise{&dragonboatEdits{dir: dir, addresses: addresses}}
}

// countingMachine counts its entries.
type countingMachine struct {
	dragonboatMachine
	count atomic.Uint64
}

// Update implements statemachine.IConcurrentStateMachine.
func (m *countingMachine) Update(entries []statemachine.Entry) ([]statemachine.Entry, error) {
	m.count.Add(uint64(len(entries)))
	return entries, nil
}

func (c *dragonboatEdits) start(id int) (err error) {
	c.hosts[id], err = openDragonboat(bench.Setup{
		Member: id - 1, Addresses: c.addresses, Dir: dirOf(c.dir, id), Fsync: true, Suspicion: editSuspicion,
	}, &c.machines[id])
	return err
}

func (c *dragonboatEdits) stop(id int) error {
	c.hosts[id].Close()
	return nil
}

func (c *dragonboatEdits) write(ctx context.Context, payload []byte) error {
	host := c.hosts[watcher]
	_, err := host.SyncPropose(ctx, host.GetNoOPSession(dragonboatShard), payload)
	return err
}

func (c *dragonboatEdits) leader() int {
	at := watcher
	if c.applied(watcher) == 0 {
		at = 1
	}
	leader, _ := dragonboatLeader(c.hosts[at]) // It is −1 after an error.
	return leader + 1
}

func (c *dragonboatEdits) request(ctx context.Context, leader, id int, r role) bool {
	host, replica := c.hosts[leader], uint64(id)
	switch r {
	case learner:
		_ = host.SyncRequestAddNonVoting(ctx, dragonboatShard, replica, c.addresses[id-1], 0)
	case voter:
		_ = host.SyncRequestAddReplica(ctx, dragonboatShard, replica, c.addresses[id-1], 0)
	case removed:
		_ = host.SyncRequestDeleteReplica(ctx, dragonboatShard, replica, 0)
	}
	now, err := host.SyncGetShardMembership(ctx, dragonboatShard) // A repeated request is rejected.
	if err != nil {
		return false
	}
	_, gone := now.Removed[replica]
	learns, votes := now.NonVotings[replica] != "", now.Nodes[replica] != ""
	return map[role]bool{learner: learns, voter: votes, removed: gone}[r]
}

func (c *dragonboatEdits) transfer(_ context.Context, leader, to int) {
	_ = c.hosts[leader].RequestLeaderTransfer(dragonboatShard, uint64(to)) // The caller repeats it.
}

func (c *dragonboatEdits) applied(id int) uint64 { return c.machines[id].count.Load() }

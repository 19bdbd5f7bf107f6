package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lni/dragonboat/v4"
	"github.com/lni/dragonboat/v4/config"
	"github.com/lni/dragonboat/v4/raftio"

	"paxon/bench"
)

// dragonboatSurvivor is a member under faults. It gives a proposal back to the client when the leader
// changes, or after its patience.
type dragonboatSurvivor struct {
	*dragonboatMember
	self     int
	led      func(leader int)
	patience time.Duration
	leader   uint64                        // Of LeaderUpdated.
	moved    atomic.Pointer[chan struct{}] // It is closed when the leader changes.
}

// prepare completes the configuration of the host.
func (d *dragonboatSurvivor) prepare(s bench.Setup, c *config.NodeHostConfig) {
	d.self, d.led, d.patience = s.Member, s.Led, s.Patience
	d.moved.Store(new(make(chan struct{})))
	c.RaftEventListener = d
}

// withNames gives a host a registry, and returns a Setup with the names of the hosts in the place of their
// addresses. So each member reaches the others over its own links.
func withNames(s bench.Setup, c *config.NodeHostConfig) bench.Setup {
	c.Expert.NodeRegistryFactory = dragonboatRegistry(s.Addresses)
	s.Addresses = nil
	for i := range members {
		s.Addresses = append(s.Addresses, fmt.Sprintf("00000000-0000-4000-8000-%012d", i+1))
	}
	c.NodeHostID = s.Addresses[s.Member]
	return s
}

// LeaderUpdated implements raftio.IRaftEventListener.
func (d *dragonboatSurvivor) LeaderUpdated(info raftio.LeaderInfo) {
	if info.LeaderID != d.leader {
		d.leader = info.LeaderID
		d.led(int(info.LeaderID) - 1)
		close(*d.moved.Swap(new(make(chan struct{}))))
	}
}

// Submit implements bench.Member.
func (d *dragonboatSurvivor) Submit(messages []*bench.Message) {
	moved := *d.moved.Load()
	for _, m := range messages {
		if state, err := d.host.Propose(d.session, m.Payload, d.patience); err != nil {
			m.Finish(err)
		} else {
			d.collector.add(dragonboatDoubt{state, moved}, m)
		}
	}
}

// dragonboatDoubt is the future of a proposal that a change of the leader may drop.
type dragonboatDoubt struct {
	state *dragonboat.RequestState
	moved <-chan struct{}
}

// Error implements future.
func (f dragonboatDoubt) Error() error {
	select {
	case result := <-f.state.ResultC():
		if f.state.Release(); result.Completed() {
			return nil
		}
	case <-f.moved:
	}
	return errMayBeLost
}

// Forwards implements bench.Survivor.
func (*dragonboatSurvivor) Forwards() bool { return true }

// Resign implements bench.Survivor.
func (d *dragonboatSurvivor) Resign(ctx context.Context) error {
	if leader, err := d.Leader(); leader != d.self {
		return err
	}
	if err := d.host.RequestLeaderTransfer(dragonboatShard, uint64((d.self+1)%members+1)); err != nil {
		return err
	}
	return bench.Until(ctx, "a successor", func() (bool, error) {
		leader, err := d.Leader()
		return leader >= 0 && leader != d.self, err
	})
}

// dragonboatRegistry has the address of each replica, by its id − 1. It never changes.
type dragonboatRegistry []string

// Create implements config.NodeRegistryFactory.
func (r dragonboatRegistry) Create(string, uint64, config.TargetValidator) (raftio.INodeRegistry, error) {
	return r, nil
}

// Resolve implements raftio.INodeRegistry. The address is also the key of the connection.
func (r dragonboatRegistry) Resolve(_, replica uint64) (address, key string, err error) {
	return r[replica-1], r[replica-1], nil
}

// Add implements raftio.INodeRegistry.
func (dragonboatRegistry) Add(uint64, uint64, string) {}

// Remove implements raftio.INodeRegistry.
func (dragonboatRegistry) Remove(uint64, uint64) {}

// RemoveShard implements raftio.INodeRegistry.
func (dragonboatRegistry) RemoveShard(uint64) {}

// Close implements raftio.INodeRegistry.
func (dragonboatRegistry) Close() error { return nil }

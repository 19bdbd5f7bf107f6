package main

import (
	"context"
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"paxon/bench"
)

// etcdEdits is etcd/raft with the driver of its documentation, as etcdReadySystem has it.
type etcdEdits struct {
	dir       string
	addresses []string
	nodes     [lastProcess + 1]*etcdChanging

	writes  atomic.Uint64
	waiting sync.Map // Of a channel, by the number of a write.
}

func newEtcdEdits(dir string, addresses []string) editable {
	return stepwise{&etcdEdits{dir: dir, addresses: addresses}}
}

// etcdChanging is a member that applies changes of the configuration, and dials its peers when it needs them.
type etcdChanging struct {
	*etcdReady
	cluster *etcdEdits
	links   [lastProcess + 1]*etcdLink // Only the loop uses them.
	count   atomic.Uint64
	state   atomic.Pointer[raftpb.ConfState]
}

func (c *etcdEdits) start(id int) (err error) {
	listener, err := net.Listen("tcp", c.addresses[id-1])
	if err != nil {
		return err
	}
	setup := bench.Setup{
		Addresses: make([]string, members), Led: func(int) {}, // It has links of its own.
		Member: id - 1, Dir: dirOf(c.dir, id), Fsync: true, Suspicion: editSuspicion,
	}
	ready, err := newEtcdReady(setup)
	if err != nil {
		return errors.Join(err, listener.Close())
	}
	n := &etcdChanging{etcdReady: ready, cluster: c}
	n.state.Store(&raftpb.ConfState{})
	config := etcdConfig(setup)
	config.Storage, config.DisableProposalForwarding = n.storage, false
	n.node, n.network, c.nodes[id] = raft.RestartNode(config), &etcdNetwork{}, n
	n.goroutines.Go(func() { n.run(n.ready) })
	n.goroutines.Go(func() { n.accept(listener) })
	return nil
}

func (n *etcdChanging) accept(listener net.Listener) {
	context.AfterFunc(n.running, func() { _ = listener.Close() })
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		context.AfterFunc(n.running, func() { _ = conn.Close() })
		n.goroutines.Go(func() { _ = receive(conn, n.step) }) // A peer that stops may cut a frame.
	}
}

// step ignores errors: a member drops proposals while it knows no leader.
func (n *etcdChanging) step(batch []raftpb.Message) {
	for i := range batch {
		if m := batch[i]; m.Type == raftpb.MsgProp && n.lead.Load() == 0 {
			continue // Step would wait for a leader, and hold up the messages that elect one.
		}
		_ = n.node.Step(n.running, batch[i])
	}
}

func (n *etcdChanging) ready(rd *raft.Ready) error {
	if err := n.persist(rd, n.send); err != nil {
		return err
	}
	for _, e := range rd.CommittedEntries {
		var change raftpb.ConfChange
		switch {
		case e.Type == raftpb.EntryConfChange:
			if err := change.Unmarshal(e.Data); err != nil {
				return err
			}
			n.state.Store(n.node.ApplyConfChange(change))
		case len(e.Data) == 0: // A leader begins with it.
		default:
			n.apply(binary.LittleEndian.Uint64(e.Data))
		}
	}
	return nil
}

// apply counts a write. The watcher acknowledges it.
func (n *etcdChanging) apply(write uint64) {
	if n.count.Add(1); n.id != watcher {
		return
	}
	waiter, _ := n.cluster.waiting.LoadAndDelete(write)
	if applied, waits := waiter.(chan struct{}); waits {
		close(applied)
	}
}

func (n *etcdChanging) send(messages []raftpb.Message) {
	for i := range messages {
		to := messages[i].To
		if n.links[to] == nil {
			conn, err := net.Dial("tcp", n.cluster.addresses[to-1])
			if err != nil {
				continue // Raft sends it again.
			}
			context.AfterFunc(n.running, func() { _ = conn.Close() })
			n.links[to] = &etcdLink{conn: conn}
		}
		n.links[to].add(&messages[i])
	}
	for _, l := range n.links {
		if l != nil {
			l.flush()
		}
	}
}

func (c *etcdEdits) stop(id int) error { return c.nodes[id].Close() }

func (c *etcdEdits) write(ctx context.Context, payload []byte) error {
	number, applied := c.writes.Add(1), make(chan struct{})
	binary.LittleEndian.PutUint64(payload, number)
	c.waiting.Store(number, applied)
	defer c.waiting.Delete(number)
	if err := c.nodes[watcher].node.Propose(ctx, payload); err != nil {
		return err
	}
	select {
	case <-applied:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func (c *etcdEdits) leader() int {
	if c.applied(watcher) == 0 {
		return int(c.nodes[1].lead.Load())
	}
	return int(c.nodes[watcher].lead.Load())
}

func (c *etcdEdits) request(ctx context.Context, leader, id int, r role) bool {
	n := c.nodes[leader]
	kind := map[role]raftpb.ConfChangeType{
		learner: raftpb.ConfChangeAddLearnerNode, voter: raftpb.ConfChangeAddNode,
		removed: raftpb.ConfChangeRemoveNode,
	}[r]
	if n.node.ProposeConfChange(ctx, raftpb.ConfChange{Type: kind, NodeID: uint64(id)}) != nil {
		return false
	}
	return bench.Until(ctx, "", func() (bool, error) {
		now := n.state.Load()
		learns, votes := slices.Contains(now.Learners, uint64(id)), slices.Contains(now.Voters, uint64(id))
		return map[role]bool{learner: learns, voter: votes, removed: !learns && !votes}[r], nil
	}) == nil
}

func (c *etcdEdits) transfer(ctx context.Context, leader, to int) {
	c.nodes[leader].node.TransferLeadership(ctx, uint64(leader), uint64(to))
}

func (c *etcdEdits) applied(id int) uint64 { return c.nodes[id].count.Load() }

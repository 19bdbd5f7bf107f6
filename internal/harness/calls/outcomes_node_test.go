package calls_test

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// never is a position that no trial reaches.
var never = tob.Position{Instance: 1 << 30}

// silent is a process that is cut off, so a Dial of it blocks.
const silent process.ID = 3

// silence cuts that process off once all are connected. A Dial of a peer that has just refused fails at once.
func silence(c *nodetest.Cluster) {
	<-time.After(time.Second) // The time is virtual.
	c.Isolate(silent)
}

// deliveries counts the messages with a payload, among those that a process has accepted so far.
func deliveries(ctx context.Context, n *node.Node, payload string) (count int) {
	last := must(n.Broadcast(ctx, nil))
	for d, err := range n.Deliveries(ctx, tob.Position{}) {
		if must(d, err).Position == last {
			break
		}
		if string(d.Payload) == payload {
			count++
		}
	}
	return count
}

// message returns the mark as the arguments of each kind of broadcast.
func (tr *trial) message(n *node.Node) []any {
	name := must(n.NewClient(tr.ctx))
	name.Process = anyKey{}.ID() // A Quorum sends only for the clients of its key.
	payload := []byte(tr.mark)
	m := tob.Broadcast{Client: name, Sequence: 1, Payload: payload}
	return []any{m, name, m.Sequence, process.Signature(payload), [][]byte{payload}}
}

func openNode(t *testing.T) scene {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{})
	n := c.Node(c.AwaitLeader())
	silence(c)
	cluster := n.Config().Cluster
	clients := func(tr *trial) int { return 100_000 + tr.number }
	return scene{
		prepare: func(tr *trial) (any, []any) {
			edit := node.Edit{Limits: tob.Agreed{Clients: clients(tr)}}
			applicant := node.Applicant{Claim: tr.mark, Cluster: cluster, Address: nodetest.Address(4)}
			noMembers := func([]node.Member) bool { return false }
			return n, append(tr.message(n), edit, applicant, noMembers, io.Discard, silent)
		},
		interrupt: holdingNode(n),
		effects: func(tr *trial) int {
			synctest.Wait()
			count := deliveries(t.Context(), n, tr.mark)
			if must(n.Configuration(t.Context())).Limits.Clients == clients(tr) {
				count++
			}
			return count
		},
	}
}

func openCursor(t *testing.T) scene {
	t.Helper()
	n := nodetest.New(t, nodetest.Config{Processes: 1}).Node(1)
	return scene{
		prepare:   func(*trial) (any, []any) { return n.Cursor(never), nil },
		interrupt: holdingNode(n),
	}
}

func startRegisters(t *testing.T) *node.Registers {
	t.Helper()
	var all [4]*node.Registers
	open := func(c node.RegistersConfig) (_ *node.Registers, err error) {
		all[c.Process], err = node.OpenRegisters(c)
		return all[c.Process], err
	}
	c := nodetest.New(t, nodetest.Config{OpenRegisters: open})
	silence(c)
	return all[1]
}

func holdingRegisters(ctx context.Context, r *node.Registers) func(*trial, func()) {
	return holding(func(callback func()) {
		must(0, r.Submit(ctx, "other", nil, func(caspaxos.Outcome) { callback() }))
	})
}

func openRegisters(t *testing.T) scene {
	t.Helper()
	r := startRegisters(t)
	return scene{
		prepare: func(tr *trial) (any, []any) {
			members := []process.ID{1, 2, 3}
			change := caspaxos.Append{Value: []byte{1}}
			return r, []any{tr.mark, change, members, node.Edit{Propose: members}, silent}
		},
		interrupt: holdingRegisters(t.Context(), r),
		effects: func(tr *trial) int {
			synctest.Wait()
			return len(must(r.Read(t.Context(), tr.mark)).Value)
		},
	}
}

// An edit that removes its own process succeeds. The removal of another process is no success.
func TestAnEditThatWaitsForItsLeaderDoesNotEndCleanly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := nodetest.New(t, nodetest.Config{})
		c.AwaitDelivered(c.Broadcast(1, nil))
		c.Stop(3)
		synctest.Wait()
		ctx, cancel := context.WithTimeoutCause(t.Context(), 5*time.Second, node.ErrRemoved)
		defer cancel()
		_, err := c.Node(1).Edit(ctx, node.Edit{Leader: 3})
		require.ErrorAs(t, err, new(*node.WaitError))
		require.ErrorIs(t, err, context.DeadlineExceeded)
		require.NotErrorIs(t, err, node.ErrRemoved)
	})
}

package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"sync/atomic"
	"time"

	"paxon/internal/wait"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// BackupOptions are the settings of Node.Backup.
type BackupOptions struct {
	// Stale takes what this process has delivered, without a quorum. That includes all that it has
	// acknowledged, except in its last second before a crash. Any number of other messages may be missing.
	Stale bool
	// Wait is how long the process may take to catch up with a quorum, by default 10 s.
	Wait time.Duration
	// From, unless it is 0, asks for a part: about 1 MiB of batches from this instance on. It completes a
	// backup that has failed at another process. It needs a quorum only if the instance is not delivered yet.
	From register.Instance
}

// ErrNoQuorum says that a process could not find out in time how far the cluster has come.
var ErrNoQuorum = errors.New("node: the process has not caught up with a quorum in time: check whether " +
	"enough processes run, or take a stale backup, which may lack acknowledged messages")

// ErrStateBeyondHistory refuses a backup of the history at a process whose state machine cannot be restored
// from it. That holds for each machine.Replica, and for a machine.Follower that has truncated its history.
// It also holds for an unconverted peer of a Follower, unless that peer has the whole history.
var ErrStateBeyondHistory = wait.Outcome("node: the process has a state machine, which a backup of its " +
	"history would not restore: expected a backup of that machine: at a running process, serve /v1/backup " +
	"by api.NewReplica; for a stopped one, call machine.SalvageBackup: see \"Begin on a backup\" in " +
	"docs/machines.md")

// checkHistoryRestores returns ErrStateBeyondHistory unless its history is all that a process needs.
// Snapshots says whether the process takes any.
func checkHistoryRestores(variant string, snapshots, truncated bool) error {
	if namesReplica(variant) || snapshots && truncated {
		return ErrStateBeyondHistory
	}
	return nil
}

// Backup writes the history that this process keeps. It has every message that was acknowledged before the
// call, unless that was truncated. The history is not truncated ahead of the backup meanwhile. Restore begins
// a new cluster on it. A process with a state machine needs the Backup of package machine instead.
//
// The error is ErrNoQuorum, ErrStateBeyondHistory, that of ctx or w, or one of Cursor.Next.
func (n *Node) Backup(ctx context.Context, w io.Writer, o BackupOptions) (backup.Summary, error) {
	if err := n.checkLearner(); err != nil {
		return backup.Summary{}, err
	}
	// The refusal must not wait for a quorum. A part completes the history of another process.
	first, _ := n.Bounds()
	if err := n.checkHistoryRestores(first); err != nil && o.From == 0 {
		return backup.Summary{}, err
	}
	h := backup.Header{
		Kind: backup.Broadcast, Source: backup.Process,
		Cluster: n.config.Cluster, Process: n.config.Process, Variant: n.config.Variant,
	}
	if _, next := n.Bounds(); !o.Stale && (o.From == 0 || o.From >= next) {
		waiting, cancel := context.WithTimeoutCause(ctx, cmp.Or(o.Wait, 10*time.Second), ErrNoQuorum)
		defer cancel()
		if err := n.CatchUp(waiting); err != nil {
			return backup.Summary{}, err
		}
		h.Source = backup.Quorum
	}
	if o.From > 0 {
		return n.backupPart(ctx, w, h, o.From)
	}
	var needed atomic.Uint64
	defer n.inbox.Post(func() { n.loop.retention.Unpin(&needed) })
	if err := n.host.Do(ctx, func() { n.loop.retention.Pin(&needed) }); err != nil {
		return backup.Summary{}, err
	}
	h.First, h.Next = n.Bounds()
	h.Decided, h.Restores = h.Next, n.Restores()
	if err := n.checkHistoryRestores(h.First); err != nil { // The process may have truncated meanwhile.
		return backup.Summary{}, err
	}
	return backup.Write(ctx, w, h, func(to *backup.Writer) error { return n.copyHistory(to, h, &needed) })
}

func (n *Node) checkHistoryRestores(first register.Instance) error {
	truncated := first > n.Restores().Start()
	if err := checkHistoryRestores(n.config.Variant, n.config.Storage.Imaged, truncated); err != nil {
		return err
	}
	if converted := n.knownFollowers(); truncated && len(converted) > 0 {
		return fmt.Errorf("%w (%v itself is not converted: take that backup at %v)",
			ErrStateBeyondHistory, n.id, converted[0])
	}
	return nil
}

// backupPart reads its batches first, so that its header ends before one that cannot be read.
func (n *Node) backupPart(
	ctx context.Context, w io.Writer, h backup.Header, from register.Instance,
) (backup.Summary, error) {
	stored, _ := n.Restores().Stored(tob.Position{Instance: from})
	from = stored.Instance
	batches, err := n.Batches(from)
	if first, _ := n.Bounds(); from < first && len(batches) == 0 {
		err = &TruncatedError{From: tob.Position{Instance: from}, First: first}
	}
	if err != nil {
		return backup.Summary{}, err
	}
	h.Source, h.First, h.Next = backup.Process, from, from+register.Instance(len(batches))
	h.Decided, h.Restores = h.Next, n.Restores()
	return backup.Write(ctx, w, h, func(to *backup.Writer) (err error) {
		for _, batch := range batches {
			err = cmp.Or(err, to.Batch(batch))
		}
		return err
	})
}

// unborn is the Born of the client of CatchUp, whose message no instance delivers.
const unborn = math.MaxUint64

// CatchUp waits until this process has delivered all that any process had delivered before the call. It needs
// a quorum, and costs one instance, in which readers see no message. The error is one of BroadcastAs.
func (n *Node) CatchUp(ctx context.Context) error {
	// Every instance skips a message whose client claims to be born later. The instance that skips this one
	// was undecided at the call.
	client, err := n.NewClient(ctx)
	if err != nil {
		return err
	}
	client.Born = unborn
	if _, err := n.BroadcastAs(ctx, tob.Broadcast{Client: client, Sequence: 1}); !errors.Is(err, ErrExpired) {
		return err
	}
	return nil
}

// copyHistory adds the batches that a header names, and tells in needed how far it has come.
func (n *Node) copyHistory(to *backup.Writer, h backup.Header, needed *atomic.Uint64) error {
	for l := h.First; l < h.Next; needed.Store(uint64(l)) {
		batches, err := n.Batches(l)
		if err != nil {
			return err
		}
		if len(batches) == 0 {
			return fmt.Errorf("%w (it has dropped instance %d during this backup)", ErrStateBeyondHistory, l)
		}
		for _, batch := range batches[:min(register.Instance(len(batches)), h.Next-l)] {
			if err := to.Batch(batch); err != nil {
				return err
			}
			l++
		}
	}
	return nil
}

package machine

// This file has what a Follower needs beyond Begin, to found a cluster on a backup, or to join one.

import (
	"errors"
	"io"
	"time"

	"paxon/internal/origin"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// foundFollower completes Begin before the first start of a Follower. It does nothing for any other start.
// Begin cannot take these steps, because it does not know whether Open or Follow comes next.
func (h *host) foundFollower(begun string) error {
	c := h.config.Node
	if !h.plain || begun == "" || origin.Started(c.Storage.FS, c.Dir) {
		return nil
	}
	// A Follower has the variant of its broadcast. So only the cluster's name keeps out a founder that has
	// another backup, or none. Begin has compared the ID in that name.
	if id, _ := backup.Origin(c.Cluster); id == "" {
		return &node.ConfigError{
			Key: "cluster", Came: c.Cluster + ", at a Follower that has begun on a backup",
			Expected: `the name that "paxon backup --verify" prints for that backup: empty the directory, ` +
				"and call machine.Begin again, with that name and the same file at all founders",
		}
	}
	return h.storeFirstHorizon(origin.First(begun))
}

// storeFirstHorizon writes the first snapshot again, with the horizon of tob.Parts.Restored. Later snapshots
// continue that table of clients, and a newcomer may take it.
//
// The senders of a Follower keep their client ids, and the new cluster lacks their sequences. So the horizon
// must expire those clients, or a retry would be applied twice.
//
// A snapshot that is missing or damaged is left to the start, which fetches one.
func (h *host) storeFirstHorizon(horizon register.Instance) error {
	c := h.config.Node
	images, err := image.Open(c.Storage.FS, h.folder(), image.Options{Cluster: c.Cluster})
	if err != nil {
		return err
	}
	defer images.Close()
	first := images.Newest()
	if first.Next != horizon {
		return nil
	}
	err = images.ReadImage(first, func(encoded []byte, body io.Reader) error {
		head, err := state.DecodeHead(encoded)
		if err != nil {
			return err
		}
		head.Order.Horizon = horizon
		return storeImage(images, head, body)
	})
	if errors.Is(err, state.ErrDamaged) {
		return nil
	}
	return err
}

// replayOnceCopied gives a state to a newcomer that has started without the table of clients. Members that
// run node.Open have no snapshot for it. So it waits until its broadcast has that table and the whole
// history, and then does what a restart would do.
func (h *host) replayOnceCopied() error {
	table, err := h.awaitTable()
	if err != nil {
		return err
	}
	// The lock keeps out each snapshot below the table. It would have the clients of the restored history.
	return h.change(func() error {
		a, restores := h.applier.state, h.node.Restores()
		if first, _ := h.node.Bounds(); first > restores.Start() || a.Next() > 0 {
			return nil // A snapshot brings the state.
		}
		if err := a.BeginWith(table, restores); err != nil || a.Next() == 0 {
			return err
		}
		if err := errors.Join(h.resetReused(), h.claimFolder()); err != nil {
			return err
		}
		defer h.applier.signal()
		return h.applyBelow(table.Next)
	})
}

// awaitTable returns the table of clients, once the broadcast has stored one that it has got from a member.
func (h *host) awaitTable() (table tob.Checkpoint, err error) {
	for table.Next == 0 && err == nil {
		later, found := make(chan struct{}), new(tob.Checkpoint)
		h.node.Post(func() {
			if t := h.part.TOB(); !t.Copying() && t.Progress().Stable > 1 {
				*found = t.Table()
			}
			time.AfterFunc(h.config.Node.Options.Omega.Interval, func() { close(later) })
		})
		if err = h.await(h.stopped, later); err == nil {
			table = *found
		}
	}
	return table, err
}

// applyBelow applies the history up to an instance, as far as it can be read. The caller holds the applier's
// lock.
func (h *host) applyBelow(end register.Instance) error {
	for a := h.applier.state; a.Next() < end; {
		batches, err := h.readBatches(a.Next())
		if len(batches) == 0 {
			return err
		}
		for _, batch := range batches {
			if _, err := h.applyBatch(batch); err != nil || h.Err() != nil {
				return err
			}
		}
	}
	return nil
}

package machine

// This file has what a Follower needs beyond Begin, to found a cluster on a backup.

import (
	"errors"
	"io"

	"paxon/internal/origin"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/register"
)

// foundFollower completes Begin before the first start of a Follower. It does nothing for any other start.
// Begin cannot take these steps, because it does not know whether Open or Follow comes next.
func (h *host) foundFollower(begun string) error {
	c := h.config.Node
	if !h.plain || begun == "" || origin.Started(c.Storage.FS, c.Dir) {
		return nil
	}
	// A Follower has the variant of its broadcast. So only the cluster's name keeps out a founder that has
	// another backup, or none.
	if id, _ := backup.Origin(c.Cluster); !origin.HasID(begun, id) {
		return &node.ConfigError{
			Key: "cluster", Came: c.Cluster + ", at a Follower that has begun on a backup",
			Expected: `the name that "paxon backup --verify" prints for that backup: empty the directory, ` +
				"and call machine.Begin again, with that name and the same file at all founders",
		}
	}
	return h.storeFirstHorizon(origin.Instance(begun))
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

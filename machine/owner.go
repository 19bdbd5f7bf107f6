package machine

import (
	"fmt"

	"paxon/internal/owner"
	"paxon/machine/state"
)

// owner is this process with its directory.
func (h *host) owner() owner.Owner {
	c := h.config.Node
	return owner.Owner{Process: c.Process, Directory: h.directoryOf(c.Process), Cluster: c.Cluster}
}

// ours reports whether an owner is unknown, this process, or a peer that it has met.
func (h *host) ours(o owner.Owner) bool {
	return o == owner.Owner{} || o.Cluster == h.config.Node.Cluster && o.Directory == h.directoryOf(o.Process)
}

// folder is the path of the images.
func (h *host) folder() string { return h.config.Node.Storage.FS.PathJoin(h.config.Node.Dir, folder) }

// checkFolder refuses the images of another cluster. It changes nothing.
func (h *host) checkFolder() error {
	found, err := owner.Read(h.config.Node.Storage.FS, h.folder())
	if err != nil || h.ours(found) {
		return err
	}
	return fmt.Errorf("machine: %s belongs to %v: expected that of %v, or of a peer: bring back the right "+
		"folder, or move only this folder away and let the replica fetch a snapshot; keep the rest of the "+
		"directory", h.folder(), found, h.owner())
}

// checkImages refuses an image that was copied from another cluster of the same name. Its writer has the
// number of a process that is known here with another directory. An unknown writer passes, because it may
// have left the cluster before this process has joined.
func (h *host) checkImages() error {
	for _, b := range h.images.All() {
		line, _ := state.OwnerOf(h.images, b) // Whoever needs the image meets the same error.
		writer := owner.Parse(line)
		known := h.directoryOf(writer.Process)
		if writer.Cluster == h.config.Node.Cluster && known != "" && known != writer.Directory {
			return fmt.Errorf("machine: the snapshot %020d-*.image in %s is of %v: expected the "+
				"directory %s for that process: the file comes from another cluster of the same name, so "+
				"move it away; only machine.Begin brings a state into a cluster",
				uint64(b.Next), h.folder(), writer, known)
		}
	}
	return nil
}

// claimFolder writes down whose images these are. The replica has a state.
func (h *host) claimFolder() error { return h.owner().Claim(h.config.Node.Storage.FS, h.folder()) }

// checkMark is state.Config.CheckOwner. A process that joins may have kept the database of its predecessor.
// That mark has no stored head, so an image replaces the state.
func (h *host) checkMark(line string, hasHead bool) error {
	found := owner.Parse(line)
	if h.ours(found) || !hasHead && found.Cluster == h.config.Node.Cluster {
		return nil
	}
	return fmt.Errorf("machine: the database of the Durable machine belongs to %v: expected that of %v: "+
		"bring back the right database, or start on an empty one, which a snapshot or a backup then fills",
		found, h.owner())
}

// logMissing tells what a start has not found.
func (h *host) logMissing() {
	if _, err := h.images.Damaged(); err != nil {
		h.node.Log().WithError(err).Error(damagedImage)
	}
	missing := h.applier.state.Missing()
	switch log := h.node.Log().WithField("missing", missing); {
	case missing == "":
	case h.stranded():
		log.Error("the replica finds less state than it has had, and changes none of it until a peer " +
			"sends a snapshot: if a volume is missing or older, stop the process and mount the one that " +
			"it used last; never put its directory back from a backup")
	default:
		log.Warn("the replica has found less state than it has had, and has restored its own snapshot")
	}
}

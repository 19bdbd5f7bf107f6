package torture

import (
	"context"
	"errors"
	"os"
	"path/filepath"

	"paxon/node"
	"paxon/node/storage"
)

// damagedFile is a file that the fault Damage has changed.
type damagedFile struct {
	path   string
	change string
	whole  []byte // The content before the change.
}

func (d damagedFile) String() string { return d.path + " " + d.change }

// putBack undoes the change. No process may have run on the directory since.
func (d damagedFile) putBack() error { return os.WriteFile(d.path, d.whole, 0o644) }

// mendHistory mends damage to the old history of a broadcast, whose process is stopped. A start does not read
// that history, and the process could never show it again. Damage that the check of the directory does not
// name stays, so TT3 fails if it has taken a message. A replica of a machine must get over all damage.
func (f Files) mendHistory(ctx context.Context, d damagedFile) error {
	s, err := node.OpenSurvivor(f.Storage, storage.Options{})
	if err != nil {
		return nil //nolint:nilerr // A start reads the same records, and TT6 judges its refusal.
	}
	if s.Machine() || s.Garbled() != nil { // A start refuses a garbled log.
		return s.Close()
	}
	found := s.Check(ctx)
	if err := s.Close(); err != nil {
		return err
	}
	if _, named := errors.AsType[*storage.CorruptError](found); named {
		return d.putBack()
	}
	if found != nil {
		return found
	}
	if filepath.Ext(d.path) == ".rows" {
		// The check does not read the index. Without this file, a start rebuilds the index from the log.
		return os.RemoveAll(filepath.Join(filepath.Dir(d.path), "index.json"))
	}
	return nil
}

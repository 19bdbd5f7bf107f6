package ordered

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
	"paxon/tob"
)

// Items calls see with each item that exists at one moment after the call, until see fails. Changes go on
// meanwhile. The context bounds only the wait for a quorum. Calls must not overlap.
func (e *Engine) Items(ctx context.Context, see func(key string, item kv.Item) error) error {
	var each func(see func(string, kv.Item) error) error
	if err := e.read(ctx, func(s *items.State) { each = s.Capture() }); err != nil {
		return err
	}
	return each(see)
}

// Salvage is Items of a stopped process.
func Salvage(ctx context.Context, s *node.Survivor, see func(key string, item kv.Item) error) error {
	m := &strict{}
	err := machine.Salvage(ctx, s, m)
	if m.foreign {
		return fmt.Errorf("%s is of another state machine than the store, so only its own program can read "+
			`it: call machine.SalvageBackup there, or start that replica alone and use "paxon backup `+
			`--stale": see "Begin on a backup" in docs/machines.md`, s.Dir)
	}
	if err != nil {
		return err
	}
	return m.Capture()(see)
}

// strict is a State that notices commands and snapshots which are not its own.
type strict struct {
	items.State
	foreign bool
}

func (s *strict) Apply(c machine.Command) []byte {
	result := s.State.Apply(c)
	if _, err := items.Applied(result); errors.Is(err, items.ErrInvalid) {
		s.foreign = true
	}
	return result
}

func (s *strict) Restore(r io.Reader) error {
	snapshot := bufio.NewReader(r)
	if items.Foreign(snapshot) {
		s.foreign = true
	}
	return s.State.Restore(snapshot)
}

// Restore prepares the empty directory of a process with an image of some items. All processes must get the
// same items. The error is that of the items, of storage.Stage or of machine.Begin.
func Restore(ctx context.Context, config machine.Config, all iter.Seq2[backup.Item, error]) error {
	fs := cmp.Or(config.Node.Storage.FS, vfs.Default)
	return storage.Stage(fs, config.Node.Dir, func(staging string) error {
		var s items.State
		for item, err := range all {
			if err == nil {
				err = s.Load(item.Key, item.Version, item.Value)
			}
			if err != nil {
				return err
			}
		}
		body, err := s.Snapshot()
		if err != nil {
			return err
		}
		r, w := io.Pipe()
		defer r.Close() //nolint:errcheck // It only ends the writer.
		go func() {
			// At instance 1 a process that joins would take its empty state for the first one.
			// Builds without a floor begin at 2, and founders that begin elsewhere refuse each other.
			head := state.Head{Order: tob.Checkpoint{Next: 3}}
			_, err := image.Write(image.Until(ctx, w), "", head.Order.Next, head.Encode(), body)
			w.CloseWithError(err)
		}()
		config.Node.Dir = staging
		return machine.Begin(config, r)
	})
}

package machine

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/seasons"
)

// Salvage brings an empty machine to the last state of a stopped replica: its newest image, and the commands
// that follow. It is for a cluster that has lost a majority. Commands that the others have decided without
// this replica are missing. The machine must not be Durable. Nothing changes in the directory.
func Salvage(ctx context.Context, s *node.Survivor, m Machine) error {
	c := state.Config{Order: seasons.DefaultOptions().Limits}
	_, limits, _ := strings.Cut(s.Identity.Variant, ", machine ")
	if _, err := fmt.Sscanf(limits, "sessions=%d result=%d reply=%d",
		&c.Limits.Sessions, &c.Limits.ResultBytes, &c.Limits.ReplyBytes); err != nil {
		return fmt.Errorf("machine: %s is of %q: expected a replica", s.Dir, s.Identity.Variant)
	}
	return salvage(ctx, s, c, m)
}

// SalvageFollower is Salvage for the directory of a Follower.
func SalvageFollower(ctx context.Context, s *node.Survivor, m Machine) error {
	return salvage(ctx, s, state.Config{Order: seasons.DefaultOptions().Limits, Plain: true}, m)
}

func salvage(ctx context.Context, s *node.Survivor, c state.Config, m Machine) error {
	if _, durable := m.(Durable); durable {
		return errors.New("machine: Salvage of a Durable machine: expected one that keeps no state itself")
	}
	var files state.Files = noImages{} // The directory of a Follower may be one of node.Open.
	dir := s.FS.PathJoin(s.Dir, folder)
	if _, err := s.FS.Stat(dir); !errors.Is(err, os.ErrNotExist) || !c.Plain {
		images, err := image.Open(untouched{s.FS}, dir, image.Options{Cluster: s.Identity.Cluster})
		if err != nil {
			return err
		}
		defer images.Close()
		files = images
	}
	a, err := state.Recover(c, m, files)
	if err != nil {
		return err
	}
	if a.Next() < s.First {
		return fmt.Errorf("machine: %s has no whole image for its history, which begins at instance %d: "+
			"take the directory of another process", s.Dir, s.First)
	}
	for batch, err := range s.Batches(a.Next()) {
		if err == nil {
			_, err = a.Apply(batch)
		}
		if err := errors.Join(err, context.Cause(ctx)); err != nil {
			return err
		}
	}
	return nil
}

// noImages is the files of a directory without images, as far as a machine that is not Durable reads them.
type noImages struct{ state.Files }

func (noImages) Newest() state.Base { return state.Base{} }

// untouched is a file system on which image.Open removes and makes nothing.
type untouched struct{ vfs.FS }

func (untouched) MkdirAll(string, os.FileMode) error { return nil }
func (untouched) Remove(string) error                { return nil }

func (untouched) OpenReadWrite(string, vfs.DiskWriteCategory, ...vfs.OpenOption) (vfs.File, error) {
	return nil, os.ErrPermission
}

package program

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"paxon/examples/etcd/server"
	"paxon/examples/etcd/store"
	"paxon/examples/etcd/watch"
	"paxon/examples/internal/restore"
	"paxon/machine"
)

// restoreProcess prepares the directory of one founder of a cluster that continues a backup.
func restoreProcess(ctx context.Context, backup string, c server.Config, out io.Writer) error {
	config := machine.Config{Node: c.Node, FirstVersion: 1, Version: store.Version}
	if err := restore.From(ctx, backup, config, store.New(watch.NewHub())); err != nil {
		return err
	}
	say(out, "%s", restore.Report(c.Node.Dir, c.Node.Cluster))
	return nil
}

// restore writes the files and the directories of all processes. A failure leaves none of them.
func (c cluster) restore(ctx context.Context, backup string) (err error) {
	if c.dir, err = filepath.Abs(c.dir); err != nil {
		return err
	}
	var paths []string
	for p := 1; p <= c.processes; p++ {
		paths = append(paths, c.path(p, ""), c.path(p, ".yaml"))
	}
	for _, path := range paths {
		if _, err := os.Lstat(path); err == nil {
			return fmt.Errorf("--restore: %s exists: expected a new --dir: "+
				"a cluster that is restored already starts without --restore", path)
		}
	}
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return err
	}
	if err := c.restoreAll(ctx, backup); err != nil {
		for _, path := range paths {
			err = errors.Join(err, os.RemoveAll(path))
		}
		return err
	}
	say(c.out, "%s", restore.Report(c.dir, c.name))
	return nil
}

func (c cluster) restoreAll(ctx context.Context, backup string) error {
	for p := 1; p <= c.processes; p++ {
		if err := c.prepare(p); err != nil {
			return err
		}
		config, err := load(c.path(p, ".yaml"), c.known)
		if err != nil {
			return err
		}
		if err := restoreProcess(ctx, backup, config, io.Discard); err != nil {
			return err
		}
	}
	return nil
}

package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"

	"paxon/command/internal/cli"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/backup"
)

// Restore prepares the directory of the process that a configuration describes.
func Restore(ctx context.Context, p cli.Program, from node.Source, file string, s Streams) error {
	var process node.Config
	start := "node"
	summary, err := readFile(ctx, file, "restore", s, func(r io.Reader) (backup.Summary, error) {
		h, whole, err := backup.Peek(ctx, r)
		if err != nil {
			return backup.Summary{}, err
		}
		if h.Kind == backup.Store {
			l, err := host.LoadConfig(from)
			if err != nil {
				return backup.Summary{}, fmt.Errorf("the backup is of a store: %w", err)
			}
			process, start = node.Config{Process: l.Config.Process, Dir: l.Config.Dir}, "kv node"
			summary, err := host.Restore(ctx, l.Config, whole)
			return summary, l.Locate(err)
		}
		l, err := node.LoadConfigIn(p.Catalog, from)
		if err != nil {
			return backup.Summary{}, fmt.Errorf("the backup is of a broadcast cluster: %w", err)
		}
		process = l.Config
		summary, err := node.Restore(ctx, process, whole)
		return summary, l.Locate(err)
	})
	_, wrongName := errors.AsType[*backup.NameError](err)
	if _, wrongKey := errors.AsType[*node.ConfigError](err); wrongKey || wrongName {
		return &cli.UsageError{Err: err}
	} else if err != nil {
		return err
	}
	_, err = fmt.Fprintf(s.Out, "%v is restored in %s: %s of the backup %s.\n"+
		"Restore the other processes from the same file, and start each with \"%s %s\".\n",
		process.Process, process.Dir, content(summary), summary.ID, p.Name, start)
	return err
}

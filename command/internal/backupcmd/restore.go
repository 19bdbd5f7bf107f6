package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"paxon/command/internal/cli"
	"paxon/internal/dirs"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/backup"
)

// Restore prepares the directory of the process that a configuration describes.
func Restore(ctx context.Context, p cli.Program, from node.Source, file string, s Streams) error {
	var process node.Config
	var changes string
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
			changes = changesFor(h, l.Config.Cluster, l)
			summary, err := host.Restore(ctx, l.Config, whole)
			return summary, l.Locate(err)
		}
		l, err := node.LoadConfigIn(p.Catalog, from)
		if err != nil {
			return backup.Summary{}, fmt.Errorf("the backup is of a broadcast cluster: %w", err)
		}
		process = l.Config
		if h.Kind == backup.Broadcast {
			changes = changesFor(h, process.Cluster, l)
		}
		summary, err := node.Restore(ctx, process, whole)
		return summary, l.Locate(err)
	})
	_, wrongName := errors.AsType[*backup.NameError](err)
	if _, wrongKey := errors.AsType[*node.ConfigError](err); wrongKey || wrongName {
		return &cli.UsageError{Err: fmt.Errorf("%w%s", err, changes)}
	} else if err != nil {
		return err
	}
	if err := dirs.HandOver(process.Dir); err != nil {
		return err
	}
	_, err = fmt.Fprintf(s.Out, "%v is restored in %s: %s of the backup %s.\n"+
		"Restore the other processes from the same file, and start each with \"%s %s\".\n",
		process.Process, process.Dir, content(summary), summary.ID, p.Name, start)
	return err
}

// keys tells which keys a configuration has, and where.
type keys interface {
	Given(key string) bool
	Locate(err error) error
}

// changesFor lists the lines of a configuration that must change before a backup can be restored with it.
func changesFor(h backup.Header, cluster string, of keys) string {
	var list strings.Builder
	change := func(key, how string) {
		fmt.Fprintf(&list, "\n  %v", of.Locate(&node.ConfigError{Key: key, Came: how}))
	}
	renamed := h.Admit(h.Kind, cluster) != nil
	if renamed {
		change("cluster", "change to "+inYAML(h.Name(cluster)))
	}
	for _, key := range []string{"join", "joinAs", "joining", "joining: via", "addresses"} {
		if of.Given(key) && (key != "joining: via" || !of.Given("joining")) {
			change(key, "remove")
		}
	}
	if list.Len() == 0 {
		return ""
	}
	change("peers", "check that it lists just the new founders, with the number under the key process")
	if h.Kind == backup.Store && !of.Given("engine") {
		change("engine", fmt.Sprintf("add this key; the old store had %.40q", h.Variant))
	}
	if renamed && of.Given("tls: cert") {
		change("tls: cert", "name a certificate for the new name of the cluster")
	}
	return "\nChange these lines, and run the command again:" + list.String()
}

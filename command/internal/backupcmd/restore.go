package backupcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"

	"paxon/command/internal/cli"
	"paxon/internal/dirs"
	"paxon/kv/host"
	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
)

// Restore prepares the directory of one process from a backup.
type Restore struct {
	Program cli.Program
	// From is the configuration of the process. The backup of a state machine needs only Dir and Cluster, so
	// these may stand for a configuration that only its own program can read.
	From         node.Source
	Dir, Cluster string
}

// restoring is a Restore, with what it has found out once it knew the kind of the backup.
type restoring struct {
	Restore
	process node.Config
	start   string // What starts the process.
	changes string // See changesFor.
}

// Run restores the backup in a file.
func (o Restore) Run(ctx context.Context, file string, s Streams) error {
	t := &restoring{Restore: o}
	summary, err := readFile(ctx, file, "restore", s, func(r io.Reader) (backup.Summary, error) {
		h, _, whole, err := recognize(ctx, r)
		switch {
		case err != nil:
			return backup.Summary{}, err
		case h.Kind == "":
			return t.machine(ctx, whole)
		case t.Dir != "":
			return backup.Summary{}, cli.Usagef("--dir with the backup of a %s cluster: expected --config, "+
				"because only a state machine is restored without its configuration", h.Kind)
		case h.Kind == backup.Store:
			return t.store(ctx, h, whole, s.Notes)
		}
		return t.broadcast(ctx, h, whole)
	})
	_, wrongName := errors.AsType[*backup.NameError](err)
	if _, wrongKey := errors.AsType[*node.ConfigError](err); wrongKey || wrongName {
		return &cli.UsageError{Err: fmt.Errorf("%w%s", err, t.changes)}
	} else if err != nil {
		return err
	}
	if err := dirs.HandOver(t.process.Dir); err != nil {
		return err
	}
	who := "The process"
	if t.Dir == "" {
		who = t.process.Process.String()
	}
	_, err = fmt.Fprintf(s.Out, "%s is restored in %s: %s of the backup %s.\n"+
		"Restore the other processes from the same file, and start each with %s.\n",
		who, t.process.Dir, content(summary), summary.ID, t.start)
	return err
}

func (t *restoring) broadcast(ctx context.Context, h backup.Header, r io.Reader) (backup.Summary, error) {
	l, err := node.LoadConfigIn(t.Program.Catalog, t.From)
	if err != nil {
		return backup.Summary{}, fmt.Errorf("the backup is of a broadcast cluster: %w", err)
	}
	t.process, t.start = l.Config, `"`+t.Program.Name+` node"`
	t.changes = changesFor(h, l.Config.Cluster, l)
	summary, err := node.Restore(ctx, l.Config, r)
	return summary, l.Locate(err)
}

func (t *restoring) store(
	ctx context.Context, h backup.Header, r io.Reader, notes io.Writer,
) (backup.Summary, error) {
	l, err := host.LoadConfig(t.From)
	if err != nil {
		return backup.Summary{}, fmt.Errorf("the backup is of a store: %w", err)
	}
	t.process = node.Config{Process: l.Config.Process, Dir: l.Config.Dir}
	t.start = `"` + t.Program.Name + ` kv node"`
	t.changes = changesFor(h, l.Config.Cluster, l)
	log := logrus.New()
	log.SetOutput(notes)
	l.Config.Logger = log
	summary, err := host.Restore(ctx, l.Config, r)
	return summary, l.Locate(err)
}

func (t *restoring) machine(ctx context.Context, r io.Reader) (s backup.Summary, err error) {
	t.process, t.start = node.Config{Cluster: t.Cluster, Dir: t.Dir}, "the program of the state machine"
	var l node.Loaded[node.Config]
	if t.Dir == "" {
		if l, err = node.LoadConfigIn(t.Program.Catalog, t.From); err != nil {
			return s, fmt.Errorf("the backup is of a state machine, which takes --dir and --cluster if its "+
				"program has another kind of configuration: %w", err)
		}
		t.process = l.Config
	}
	c := t.process
	s.Kind = backup.Machine
	s.ID, _ = backup.Origin(c.Cluster)
	if joins := node.CheckFounder(c.Join || c.Enrolls()); s.ID == "" || joins != nil {
		if s, err = backup.VerifyImage(ctx, r); err != nil { // Only the whole file tells the right name.
			return s, err
		}
		if t.Dir == "" {
			t.changes = changesFor(s.Header, c.Cluster, l)
		}
		return s, cmp.Or(joins, s.Admit(backup.Machine, c.Cluster))
	}
	return s, storage.Stage(vfs.Default, c.Dir, func(staging string) error {
		c.Dir = staging
		if err := machine.Begin(machine.Config{Node: c}, r); err != nil {
			return err
		}
		if _, err := io.ReadFull(r, make([]byte, 1)); !errors.Is(err, io.EOF) {
			return cmp.Or(err, errors.New("more bytes follow the backup: expected nothing after it"))
		}
		return nil
	})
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

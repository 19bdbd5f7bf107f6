package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"path/filepath"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim/liar"
)

// Limits of a run.
const (
	windowLines  = 8192 // That one client has broadcast and has no answer for.
	crashLines   = 4096 // The same with crashes, so that more lines are delivered before each.
	windowBytes  = 16 << 20
	restartAfter = time.Second
	stallTime    = time.Minute // Without any delivery.
)

// Options are the flags of paxon cluster.
type Options struct {
	Program   cli.Program
	Processes int
	Variant   string
	Crashes   []string // Each as ID@PERCENT.
	Liars     []uint
	Out, Dir  string // Directories.
	Memory    string // The parent of the directory of segments. It may be empty.
	JSON      bool
}

// continues reports whether Dir has an earlier run. Its processes open even with an unsound variant.
func (o Options) continues() bool {
	_, err := os.Stat(filepath.Join(o.Dir, "cluster.json"))
	return o.Dir != "" && err == nil
}

// plan checks what can be checked on the command line alone. The error is a *cli.UsageError.
func (o Options) plan() (seasons.Variant, []cluster.Crash, error) {
	if o.Processes < 1 || o.Processes > node.MaxProcesses {
		return seasons.Variant{}, nil, cli.Usagef("--processes %d: expected 1 to %d",
			o.Processes, node.MaxProcesses)
	}
	variant, err := o.Program.Hosted(o.Variant, o.Processes)
	if err != nil && (!errors.Is(err, seasons.ErrUnsound) || !o.continues()) {
		return seasons.Variant{}, nil, err
	}
	if o.Memory != "" && !variant.Disks && !variant.Rows {
		return seasons.Variant{}, nil, cli.Usagef(
			"--memory with %s: expected a --variant with summer, grant or table", variant.Name)
	}
	if err := cluster.CheckLiars(variant, o.Processes, o.liars()); err != nil {
		return seasons.Variant{}, nil, cli.Usagef("--liar: %w", err)
	}
	var crashes []cluster.Crash
	for _, s := range o.Crashes {
		crash, err := cluster.ParseCrash(s)
		if err != nil {
			return seasons.Variant{}, nil, cli.Usagef("--crash: %w", err)
		}
		crashes = append(crashes, crash)
	}
	if err := cluster.PlanCrashes(variant, o.Processes, crashes); err != nil {
		return seasons.Variant{}, nil, cli.Usagef("--crash: %w", err)
	}
	return variant, crashes, nil
}

func (o Options) liars() (all []process.ID) {
	for _, id := range o.Liars {
		all = append(all, process.ID(min(id, math.MaxUint32)))
	}
	return all
}

// Run broadcasts the lines of the files through a new cluster, and prints what each process has delivered.
func (o Options) Run(ctx context.Context, files []string, in io.Reader, out, notes io.Writer) (err error) {
	variant, crashes, err := o.plan()
	if err != nil {
		return err
	}
	input, err := cluster.OpenInput(files, in)
	if err != nil {
		return err
	}
	dirs, err := o.makeDirectories()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, dirs.remove()) }()
	if err := o.spareInput(variant, dirs.sequences, files, in); err != nil {
		return err
	}
	if o.Memory != "" {
		segments, failed := cluster.PlaceMemory(dirs.storage, o.Memory)
		if failed != nil {
			return failed
		}
		if o.Dir == "" {
			defer func() { err = errors.Join(err, os.RemoveAll(segments)) }()
		}
	}
	if len(crashes) > 0 && input.Size() < 0 {
		copied, err := os.MkdirTemp(dirs.storage, "input")
		if err != nil {
			return err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(copied)) }()
		if err := input.Spool(ctx, copied); err != nil {
			return err
		}
	}
	executable, err := os.Executable()
	if err != nil {
		return err
	}
	local, err := cluster.NewLocal(executable, dirs.storage, variant, o.Processes)
	if err != nil {
		return o.Program.ForeignVariant(err)
	}
	if err := o.corrupt(local); err != nil {
		return err
	}
	bar := cli.NewBar(notes, input.Size(), progressbar.OptionShowBytes(true),
		progressbar.OptionSetDescription("broadcasting"))
	report, err := cluster.Run(ctx, cluster.Config{
		Processes: o.Processes, Roles: variant.Roles, Recovers: variant.Recovers, Crashes: crashes,
		Input: input, Out: dirs.sequences, Start: local.Start, Keys: local.Keys(), Liars: o.liars(),
		Progress: func(p cluster.Progress) {
			bar.Describe("%d lines delivered everywhere", p.Delivered)
			bar.Set(p.Read)
		},
		Survives:     func(some []process.ID) bool { return cluster.Survives(variant, o.Processes, some) },
		Window:       windowOf(crashes),
		RestartAfter: restartAfter, Stall: stallTime,
	})
	bar.Clear()
	if err != nil {
		return err
	}
	noteLeftovers(notes, dirs.sequences, report)
	if o.JSON {
		return printJSON(out, variant.Name, o.liars(), report)
	}
	return printTable(out, variant, o.liars(), report)
}

// corrupt makes the liars lie, unless the directory would then have had too many.
func (o Options) corrupt(local *cluster.Local) error {
	if err := local.RememberLiars(o.liars()); err != nil {
		return err
	}
	for _, id := range o.liars() {
		local.Lie(id, liar.Format(liar.Equivocator()))
	}
	return nil
}

func windowOf(crashes []cluster.Crash) cluster.Window {
	if len(crashes) > 0 {
		return cluster.Window{Lines: crashLines, Bytes: windowBytes}
	}
	return cluster.Window{Lines: windowLines, Bytes: windowBytes}
}

// directories are those of a run.
type directories struct {
	storage, sequences string
	remove             func() error // Removes the storage, if it is temporary.
}

func (o Options) makeDirectories() (d directories, err error) {
	d = directories{storage: o.Dir, sequences: o.Out, remove: func() error { return nil }}
	if d.sequences == "" {
		d.sequences = filepath.Join(o.Dir, "out")
	}
	for _, dir := range []string{o.Dir, d.sequences} {
		if dir == "" {
			continue // A temporary one.
		}
		if err := os.MkdirAll(dir, 0o755); err != nil {
			return d, fmt.Errorf("%w: expected a directory for --dir and --out, or a free name for one", err)
		}
	}
	if o.Dir != "" {
		return d, nil
	}
	d.storage, err = os.MkdirTemp("", "paxon-cluster-")
	d.remove = func() error { return os.RemoveAll(d.storage) }
	return d, err
}

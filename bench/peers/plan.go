package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/internal/tooling/plot"
)

// maxSize is the most bytes of a payload. All systems take that by default.
const maxSize = 512 << 10

// plan is what the flags ask for. Package bench measures it.
type plan struct {
	bench.Config
	systems              []string
	fsync                string
	outstanding, callers []int
	size, processes      int
	plots, json          string
}

// under gives a load to a system.
func under(load bench.Setting, system string) bench.Setting {
	switch system {
	case ours:
		load.Storage = bench.TunedStorage
	case oursByDefault:
		load.Storage = bench.DefaultStorage
	default:
		load.System = system
	}
	return load
}

// nameOf is the system of a setting, as --systems takes it.
func nameOf(s bench.Setting) string {
	if s.Storage == bench.DefaultStorage {
		return oursByDefault
	}
	return cmp.Or(s.System, ours)
}

// settle makes the settings of the flags, and notes what it leaves out. The error is a mistake in the flags.
func (p *plan) settle(notes io.Writer) error {
	found, err := chosen(p.systems)
	modes := map[string][]bool{"on": {true}, "off": {false}, "both": {true, false}}[p.fsync]
	switch {
	case err != nil:
		return err
	case modes == nil:
		return fmt.Errorf("--fsync %q: expected on, off or both", p.fsync)
	case p.size < bench.MinSize || p.size > maxSize:
		return fmt.Errorf("--size %d: expected %d to %d bytes", p.size, bench.MinSize, maxSize)
	case p.processes != 1 && p.processes != members:
		return fmt.Errorf("--processes %d: expected 1 or %d", p.processes, members)
	}
	var skipped error
	for _, load := range (bench.Dimensions{
		Processes: []int{members}, InProcess: p.processes == 1, Fsync: modes, Sizes: []int{p.size},
		Outstandings: p.outstanding, Callers: p.callers,
	}).Settings() {
		if err := load.Check(); err != nil {
			return fmt.Errorf("--%w", err)
		}
		for _, system := range found {
			switch s, name := under(load, system.Name()), system.Name(); {
			case !has(system, s.Fsync):
				skipped = fmt.Errorf("--systems %s: it writes nothing, "+
					"expected --fsync off or a system that does", name)
			case leftOut(name, s.Outstanding) != "":
				skipped = fmt.Errorf("--systems %s %s: expected at least 2 messages in flight",
					name, s.Load())
				_, _ = fmt.Fprintf(notes, "peers: %s: %s\n", s, leftOut(name, s.Outstanding))
			default:
				p.Settings = append(p.Settings, s)
			}
		}
	}
	if len(p.Settings) == 0 {
		return skipped
	}
	if err := p.Check(); err != nil {
		return fmt.Errorf("--%w", err)
	}
	return nil
}

// run measures, and writes what was measured even after an error.
func (p *plan) run(c *cobra.Command) (err error) {
	for _, dir := range []string{p.Profiles, p.plots} {
		if err := os.MkdirAll(cmp.Or(dir, "."), 0o700); err != nil {
			return err
		}
	}
	lines, err := beginLines(p.json)
	if err != nil {
		return err
	}
	report, err := measureAll(c, p.Config)
	if err = errors.Join(err, lines(report), p.nameProfiles()); p.plots != "" {
		err = errors.Join(err, report.Draw(p.plots, plot.Style{}))
	}
	return err
}

// measureAll goes on after failures, and prints the tables.
func measureAll(c *cobra.Command, config bench.Config) (bench.Report, error) {
	show, finish := bar(c.ErrOrStderr(), config.Repeat*len(config.Settings))
	config.KeepGoing, config.Majority = true, true
	config.ExtendWarmUp = extendsWarmUp(c)
	config.Progress = func(done, _ int, next bench.Setting) { show(done, nameOf(next)+" "+next.Load()) }
	report, err := bench.Run(c.Context(), config)
	finish()
	return report, errors.Join(err, report.Table(c.OutOrStdout()))
}

// nameProfiles names the profiles after their systems and loads, in place of the numbers of their points.
func (p *plan) nameProfiles() error {
	if p.Profiles == "" {
		return nil
	}
	files, err := os.ReadDir(p.Profiles)
	for i, s := range p.Settings {
		name := fmt.Sprintf("%s-fsync-%s-%s-", nameOf(s), onOff(s.Fsync), strings.TrimPrefix(s.Load(), "C="))
		for _, f := range files {
			if rest, ok := strings.CutPrefix(f.Name(), fmt.Sprintf("point%d-round", i+1)); ok {
				err = errors.Join(err,
					os.Rename(filepath.Join(p.Profiles, f.Name()), filepath.Join(p.Profiles, name+rest)))
			}
		}
	}
	return err
}

func onOff(on bool) string {
	if on {
		return "on"
	}
	return "off"
}

package benchcmd

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"path/filepath"
	"time"

	"paxon/command/internal/cli"
)

const (
	journalNames = "*.paxon-journal"
	journalLife  = 30 * 24 * time.Hour // Since the last write, so the journal of a live run stays.
)

// keepJournal gives a run without --resume a new journal. Call done with the error of the run.
func (o *Options) keepJournal(notes io.Writer) (done func(error)) {
	if path := o.Bench.Resume; path != "" {
		before, absent := os.Stat(path)
		return func(failed error) {
			after, err := os.Stat(path)
			if cmp.Or(failed, absent, err) == nil && after.Size() == before.Size() {
				cli.Say(notes, "%s: nothing was measured: all results and conditions are those of %q\n",
					o.Program.Name, path)
			}
		}
	}
	o.Bench.Unsaved = func(err error) {
		cli.Say(notes, "%s: warning: the repetitions are not saved: %v\n", o.Program.Name, err)
	}
	path, err := newJournal()
	if err != nil {
		o.Bench.Unsaved(err)
		return func(error) {}
	}
	o.Bench.Resume = path
	tell := func() {
		cli.Say(notes, "%s: to continue or redraw this run, repeat the command with --resume %q\n",
			o.Program.Name, path)
	}
	if cli.Terminal(notes) != nil { // After kill -9 it is too late.
		tell()
	}
	return func(failed error) {
		if text, err := os.ReadFile(path); err == nil && !bytes.Contains(text, []byte(`{"repetition":`)) {
			_ = os.Remove(path) // Otherwise it expires.
		} else if err == nil && failed != nil {
			tell()
		}
	}
}

// newJournal makes an empty file in the user's cache, and removes the expired journals there.
func newJournal() (path string, err error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	dir := filepath.Join(cache, "paxon", "bench")
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	entries, _ := os.ReadDir(dir) // The next run tries again.
	for _, e := range entries {
		ours, _ := filepath.Match("????-??-??-??????-"+journalNames, e.Name())
		if info, err := e.Info(); ours && err == nil && time.Since(info.ModTime()) > journalLife {
			_ = os.Remove(filepath.Join(dir, e.Name()))
		}
	}
	file, err := os.CreateTemp(dir, time.Now().Format("2006-01-02-150405-")+journalNames)
	if err != nil {
		return "", err
	}
	return file.Name(), file.Close()
}

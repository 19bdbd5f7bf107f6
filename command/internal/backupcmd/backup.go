package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/internal/tooling/output"
	"paxon/node/backup"
)

// pipe is the name of standard input or output as a file.
const pipe = "-"

// abandonedAfter is how long a temporary file lies unchanged until it counts as that of a killed backup.
const abandonedAfter = time.Hour

// Streams are standard input, output and error.
type Streams struct {
	In         io.Reader
	Out, Notes io.Writer
}

// Backup has the flags of paxon backup.
type Backup struct {
	Connection clientcmd.Connection
	// Password and PasswordFile are those of kvcmd.Access.
	Password, PasswordFile string
	Dir                    string
	Stale                  bool
	Timeout                time.Duration
}

// Take writes a backup to a file, which appears once it is complete.
func (b *Backup) Take(ctx context.Context, file string, s Streams) error {
	if output.StandsFor(file, cli.Unguarded(s.Out)) {
		file = pipe // The description must not follow the backup there.
	}
	if file == pipe && cli.Terminal(s.Out) != nil {
		return cli.Usagef("standard output is a terminal: expected a pipe, or the name of a file")
	}
	take := b.fetch
	if b.Dir != "" {
		take = func(ctx context.Context, out io.Writer) (backup.Summary, error) {
			summary, err := b.salvage(ctx, out, s.Notes)
			return summary, explainCorrupt(err)
		}
	}
	var summary backup.Summary
	write := func(out io.Writer) (err error) {
		p := newProgress(s.Notes, "backup", -1)
		defer p.Clear()
		summary, err = take(ctx, io.MultiWriter(out, p))
		return err
	}
	if file == pipe {
		if err := write(s.Out); err != nil {
			return err
		}
		return describe(s.Notes, summary)
	}
	if err := writePrivate(file, write); err != nil {
		return err
	}
	return describe(s.Out, summary)
}

// writePrivate is cli.WriteFile for a file that only its owner may read.
func writePrivate(file string, write func(io.Writer) error) error {
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return cli.Usagef("%s is a directory: expected the file to write, or --dir before it", file)
	}
	output.RemoveAbandoned(file, abandonedAfter)
	return output.Write(file, output.Private, write)
}

// fetch copies a backup from the first process that gives one, and verifies it on the way. The others may
// complete a history.
func (b *Backup) fetch(ctx context.Context, out io.Writer) (backup.Summary, error) {
	sources, err := b.sources()
	if err != nil {
		return backup.Summary{}, err
	}
	var failures error
	for round := b.round(ctx, sources); !round.Over(); {
		var summary backup.Summary
		var begun bool
		_, err := round.Ask(ctx, func(ctx context.Context, at int) (err error) {
			summary, begun, err = sources[at].copy(ctx, out, sources)
			return err
		})
		if err == nil {
			return summary, nil
		}
		failures = errors.Join(failures, err)
		if begun || needsState(err) || ctx.Err() != nil {
			break
		}
	}
	return backup.Summary{}, failures
}

// needsState reports whether a process has refused its history, because that would not restore its state
// machine. The history of another process may lack that state too, and that process need not know it.
func needsState(err error) bool {
	refused, ok := errors.AsType[*client.RefusedError](err)
	return ok && refused.Status == "state machine"
}

// Verify reads a whole backup, and describes it.
func Verify(ctx context.Context, file string, s Streams) error {
	summary, err := readFile(ctx, file, "verify", s, func(r io.Reader) (backup.Summary, error) {
		_, verify, whole, err := recognize(ctx, r)
		if err != nil {
			return backup.Summary{}, err
		}
		return verify(ctx, whole)
	})
	if err != nil {
		return err
	}
	return describe(s.Out, summary)
}

// readFile calls read with a file or standard input, and shows how far it has come.
func readFile(
	ctx context.Context, file, what string, s Streams, read func(io.Reader) (backup.Summary, error),
) (backup.Summary, error) {
	in, size := s.In, int64(-1)
	if file != pipe {
		f, err := os.Open(file)
		if err != nil {
			return backup.Summary{}, &cli.UsageError{Err: err}
		}
		defer f.Close() //nolint:errcheck // It was only read.
		if info, err := f.Stat(); err == nil && info.Mode().IsRegular() && info.Size() > 0 {
			size = info.Size()
		}
		in = f
	} else {
		file = "standard input"
	}
	// A read of a pipe may block, so a goroutine of its own does it.
	r, w := io.Pipe()
	defer r.Close() //nolint:errcheck // It only ends the goroutine.
	defer context.AfterFunc(ctx, func() { w.CloseWithError(context.Cause(ctx)) })()
	go func() {
		_, err := io.Copy(w, in)
		w.CloseWithError(err)
	}()
	p := newProgress(s.Notes, what, size)
	defer p.Clear()
	summary, err := read(io.TeeReader(r, p))
	if _, invalid := errors.AsType[*backup.InvalidError](err); invalid {
		err = fmt.Errorf("%s: %w", file, err)
	}
	return summary, err
}

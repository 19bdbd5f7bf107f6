package killboardcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"time"

	"github.com/schollz/progressbar/v3"

	"paxon/command/internal/cli"
	"paxon/internal/killboard"
)

// Options are the flags of paxon killboard.
type Options struct {
	Part, Only     string
	Budget         int // Seeds of each random checker, 0 for what suites and runs have by default.
	JSON, Markdown bool
}

// Run makes the board and prints it. The error says which broken part survives, if any does.
func (o Options) Run(ctx context.Context, out, notes io.Writer) error {
	switch {
	case o.Budget < 0:
		return cli.Usagef("--budget %d: expected at least 0", o.Budget)
	case o.Part != "" && !slices.Contains(killboard.Parts(), o.Part):
		return cli.Usagef("--part %q: expected one of %s", o.Part, cli.List(killboard.Parts()))
	case o.JSON && o.Markdown:
		return cli.Usagef("--json with --markdown: expected one of them")
	}
	board, err := o.board(ctx, notes)
	if _, unknown := errors.AsType[*killboard.UnknownError](err); unknown {
		of := ""
		if o.Part != "" {
			of = " of --part " + o.Part
		}
		return cli.Usagef("--only %q: expected a broken part%s, such as register/minority: without --only "+
			"the command lists all", o.Only, of)
	}
	if err != nil {
		return err
	}
	switch {
	case o.JSON:
		err = printJSON(out, board)
	case o.Markdown:
		err = PrintMarkdown(out, board)
	default:
		err = printTable(out, board)
	}
	if survivors := board.Survivors(); err == nil && len(survivors) > 0 {
		return fmt.Errorf("%d of %d broken parts survive, first of them %s (%s): expected every one "+
			"to fall in a property that it breaks", len(survivors), len(board.Rows), survivors[0].ID(),
			survivors[0].Broken)
	}
	return err
}

// board runs the checkers, with a progress bar on a terminal.
func (o Options) board(ctx context.Context, notes io.Writer) (killboard.Board, error) {
	bar := cli.NewBar(notes, -1, progressbar.OptionSetDescription("killing"), progressbar.OptionShowCount(),
		progressbar.OptionThrottle(100*time.Millisecond))
	defer bar.Clear()
	return killboard.Run(ctx, killboard.Config{
		Seeds: o.Budget, Part: o.Part, Only: o.Only,
		Workers: runtime.GOMAXPROCS(0),
		Progress: func(done, all int) {
			bar.SetAll(int64(all))
			bar.Set(int64(done))
		},
	})
}

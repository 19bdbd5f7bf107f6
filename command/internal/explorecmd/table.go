package explorecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"paxon/command/internal/cli"
	"paxon/explore"
	"paxon/explore/setting"
)

// checkTable refuses bounds beside --table.
func (o *Options) checkTable() error {
	for _, flag := range o.Given {
		if o.Table && !slices.Contains([]string{"table", "part", "workers", "max-memory"}, flag) {
			return cli.Usagef("--table with --%s: expected only --part, --workers and --max-memory, "+
				"because each row has its own bounds", flag)
		}
	}
	return nil
}

// searchTable repeats the searches of package setting, of one part if it is named, and prints them as
// Markdown. The error says which numbers differ. CI never compares those of a large row, so they get a note.
func searchTable(ctx context.Context, bounds explore.Config, only setting.Part, out, notes io.Writer) error {
	_, err := fmt.Fprintln(out, setting.Head)
	if err != nil {
		return err
	}
	var wrong []error
	for _, row := range setting.Table() {
		if only != "" && row.Part != only {
			continue
		}
		config, err := row.Config()
		if err != nil {
			return err
		}
		config.Workers, config.Bytes = bounds.Workers, bounds.Bytes
		r, err := search(ctx, config, notes)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(out, "%s %v | %d MB |\n", row.Line(r), r.Time.Round(100*time.Millisecond),
			r.Bytes>>20)
		if err != nil {
			return err
		}
		if err = row.Check(r); row.Large && errors.Is(err, setting.ErrOtherNumbers) {
			_, err = fmt.Fprintln(notes, "note:", err)
		}
		wrong = append(wrong, err)
	}
	return errors.Join(wrong...)
}

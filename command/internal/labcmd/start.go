package labcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"paxon/command/internal/cli"
	"paxon/internal/dirs"
	"paxon/teach/labs"
)

// numbered finds a lab by its number.
func numbered(number string) (labs.Lab, error) {
	all := labs.All()
	n, err := strconv.Atoi(number)
	if err != nil || n < 1 || n > len(all) {
		return labs.Lab{}, cli.Usagef("lab %q: expected 1 to %d; paxon lab lists them", number, len(all))
	}
	return all[n-1], nil
}

// Start writes the files of a lab into a folder that is new or empty.
func Start(ctx context.Context, p cli.Program, number, dir string, out io.Writer) error {
	l, err := numbered(number)
	if err != nil {
		return err
	}
	const expected = "expected a new or empty folder"
	dir = filepath.Clean(dir)
	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return cli.Usagef("%v: %s", err, expected)
	}
	counts := func(e fs.DirEntry) bool { return e.Name()[0] != '.' && !dirs.Reserved(e.Name()) }
	if n := slices.IndexFunc(entries, counts); n >= 0 {
		return cli.Usagef("%s has files, such as %s: %s", dir, entries[n].Name(), expected)
	}
	all, err := moduleOf(ctx, l)
	if err != nil {
		return err
	}
	task, err := l.Files()
	if err != nil {
		return err
	}
	maps.Copy(all, task)
	if err := all.write(dir); err != nil {
		return fmt.Errorf("start the lab in %s: %w", dir, err)
	}
	_, err = fmt.Fprintf(out, "%v\n\nRead %s, and edit %s. Then run this in that folder:\n\n  %s lab check\n",
		l, filepath.Join(dir, "README.md"), l.File, p.Name)
	return err
}

package backupcmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/origin"
	"paxon/node/backup"
)

// unstarted reports whether a restore or a join has prepared a directory on which no process has started. An
// empty directory does not count, because it may be the mount point of a missing volume.
func unstarted(dir string) bool {
	has := func(name string) bool {
		_, err := os.Lstat(filepath.Join(dir, name))
		return err == nil
	}
	prepared := has(origin.FileName) || has("join.json")
	return prepared && !origin.Started(vfs.Default, dir)
}

// checkUnstarted is Check for such a directory. Its only data is the snapshot of a restore.
func checkUnstarted(ctx context.Context, dir string, out io.Writer) error {
	begun, err := origin.Read(vfs.Default, dir)
	if err != nil {
		return err
	}
	report := dir + ": no process has started on it, so it has no history, and has never voted"
	if begun.Backup != "" {
		if err := checkImages(ctx, filepath.Join(dir, "machine")); err != nil {
			return err
		}
		report += "; its snapshot is whole"
	}
	_, err = fmt.Fprintln(out, report)
	return err
}

// checkImages reads the snapshots in a folder, which must have one.
func checkImages(ctx context.Context, folder string) error {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return err
	}
	found := false
	for _, e := range entries {
		if strings.HasSuffix(e.Name(), ".image") {
			found = true
			err = errors.Join(err, checkImage(ctx, filepath.Join(folder, e.Name())))
		}
	}
	if !found {
		return fmt.Errorf("%s has no snapshot: empty the directory, and restore it again", folder)
	}
	return err
}

func checkImage(ctx context.Context, path string) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	_, err = backup.VerifyImage(ctx, bufio.NewReader(f))
	if err != nil {
		err = fmt.Errorf("%s: %w", path, err)
	}
	return errors.Join(err, f.Close())
}

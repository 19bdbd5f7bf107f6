package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"

	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
)

// Check reads all data in the directory of a stopped process. The error names each damaged file.
func Check(ctx context.Context, dir string, out io.Writer) (err error) {
	if unstarted(dir) {
		return checkUnstarted(ctx, dir, out)
	}
	s, err := node.OpenSurvivor(dir, storage.Options{})
	if _, runs := errors.AsType[*storage.LockedError](err); runs {
		return fmt.Errorf("%s is in use by a running process: take a backup, and stop it", dir)
	} else if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := errors.Join(s.Check(ctx), machine.CheckSnapshots(ctx, s)); err != nil {
		return err
	}
	report := fmt.Sprintf("%s: the records, the history and the snapshots of %v are whole\n",
		dir, s.Identity.Process)
	if !s.Registers() {
		report += fmt.Sprintf("decided %s\n", decided(s.Header(backup.Broadcast)))
	}
	if s.Unvoted() {
		report += "it has never voted on this directory\n"
	} else {
		report += "it has taken part in its cluster, and may have voted: do not empty this directory\n"
	}
	if why := s.Barred(); why != nil {
		report += fmt.Sprintf("warning: %v\n", why)
	}
	_, err = io.WriteString(out, report)
	return err
}

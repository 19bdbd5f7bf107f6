package backupcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"paxon/kv/host"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
	"paxon/seasons/catalog"
)

// salvage writes a backup from the directory of a stopped process.
func (b *Backup) salvage(ctx context.Context, out, notes io.Writer) (summary backup.Summary, err error) {
	s, err := node.OpenSurvivor(b.Dir, storage.Options{})
	if _, runs := errors.AsType[*storage.LockedError](err); runs {
		return summary, fmt.Errorf("%s is in use by a running process: stop it, or use --to", b.Dir)
	} else if err != nil {
		return summary, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if s.Opaque != 0 {
		_, _ = fmt.Fprintf(notes, "warning: the backup ends before instance %d, whose vote in %s is no "+
			"batch: acknowledged writes may be missing; try another survivor, or --to with a quorum\n",
			s.Opaque, s.Identity.Variant)
	}
	if warning := sharedVotesWarning(s.Identity); warning != "" {
		_, _ = fmt.Fprintln(notes, warning)
	}
	if !host.Owns(s) {
		return s.Backup(ctx, out)
	}
	summary, err = host.Salvage(ctx, s, out)
	if summary.Snapshot { // The file of a store has no instance, but the operator chooses a survivor by it.
		summary.Decided, summary.Next = s.Decided, s.Next
	}
	return summary, err
}

// sharedVotesWarning is empty unless a process has its votes on shared disks, which no backup reads.
func sharedVotesWarning(id storage.Identity) string {
	name, _, _ := strings.Cut(id.Variant, ", ") // Without the machine.
	variant, err := catalog.ByName(name)
	if err != nil || !variant.Disks {
		return ""
	}
	needed := "this process on its own directory"
	if variant.MajorityLeads {
		needed = "a majority of the members, each on its own directory"
	}
	return fmt.Sprintf("warning: %s has its votes on shared disks or in shared memory, which this backup "+
		"does not read: after a crash it may lack all messages since the last checkpoint, even those that "+
		"%v has acknowledged; keep the disks, and if you can, start %s, and use --to",
		name, id.Process, needed)
}

// explainCorrupt names the other sources of a backup. The usual advice for a corrupt file is to replace the
// process, which needs a majority.
func explainCorrupt(err error) error {
	corrupt, ok := errors.AsType[*storage.CorruptError](err)
	if !ok {
		return err
	}
	if corrupt.Remedy == "" {
		corrupt.Remedy = "keep the directory, and never put the file back from a copy"
		err = corrupt // A wrapper may have the text of the usual advice.
	}
	return fmt.Errorf("%w; if this directory gives no backup, take one from another survivor, "+
		"or restore the last backup as a new cluster", err)
}

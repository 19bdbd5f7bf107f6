package torturecmd

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"paxon/internal/journal"
	"paxon/node"
	"paxon/node/backup"
	"paxon/process"
	"paxon/register"
)

// salvage implements torture.Config.Salvage by the steps of the manual.
func (s *site) salvage(ctx context.Context, id process.ID, w io.Writer) (register.Instance, error) {
	storage, _ := s.local.Files(id)
	switch s.form {
	case journal.Memory:
		return journal.Salvage(ctx, storage, w)
	case journal.Durable:
		return s.salvageDurable(ctx, id, w)
	}
	return s.salvageHistory(ctx, storage, w)
}

// salvageDurable starts a replica alone, and takes its backup. That has only decided commands.
func (s *site) salvageDurable(ctx context.Context, id process.ID, w io.Writer) (register.Instance, error) {
	replica, err := s.local.Run(ctx, id)
	if err != nil {
		return 0, err
	}
	defer replica.Kill()
	var image bytes.Buffer
	if err := journal.Backup(ctx, replica.URL(), &image); err != nil {
		return 0, err
	}
	summary, err := backup.VerifyImage(ctx, io.TeeReader(&image, w))
	return summary.Next, err
}

// salvageHistory runs "paxon backup --dir".
func (s *site) salvageHistory(ctx context.Context, storage string, w io.Writer) (register.Instance, error) {
	executable, err := os.Executable()
	if err != nil {
		return 0, err
	}
	file := filepath.Join(s.dir, "last.backup")
	said, err := exec.CommandContext(ctx, executable, "backup", "--dir", storage, file).CombinedOutput()
	if err != nil {
		return 0, fmt.Errorf("%w: %s", err, said)
	}
	f, err := os.Open(file)
	if err != nil {
		return 0, err
	}
	defer f.Close() //nolint:errcheck // It is only read.
	header, whole, err := backup.Peek(ctx, f)
	if err != nil {
		return 0, err
	}
	_, err = io.Copy(w, whole)
	return header.Decided, err
}

// beginMachines prepares a new cluster of replicas in a directory, on the backup in a file.
func (s *site) beginMachines(ctx context.Context, dir, file string, founders int) error {
	image, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	summary, err := backup.VerifyImage(ctx, bytes.NewReader(image))
	if err != nil {
		return err
	}
	if s.local, err = s.local.Successor(dir, summary.Header); err != nil {
		return err
	}
	for i := range founders {
		id := process.ID(i + 1)
		_, path := s.local.Files(id)
		loaded, err := node.LoadConfigIn(s.program.Catalog, node.Source{File: path})
		if err != nil {
			return err
		}
		if err := journal.Begin(loaded.Config, bytes.NewReader(image)); err != nil {
			return fmt.Errorf("the restore of %v: %w", id, err)
		}
	}
	return nil
}

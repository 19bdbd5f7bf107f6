package calls_test

import (
	"bytes"
	"context"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/node/storage"
)

// cancellingFile ends the context of a trial at the first write, or once half of its bytes are read.
type cancellingFile struct {
	bytes  *bytes.Reader
	cancel func()
}

func (tr *trial) cancelling(content []byte) cancellingFile {
	return cancellingFile{bytes.NewReader(content), tr.cancel}
}

func (f cancellingFile) Read(p []byte) (int, error) {
	n, err := f.bytes.Read(p)
	if int64(f.bytes.Len()) < f.bytes.Size()/2 {
		f.cancel()
	}
	return n, err
}

func (f cancellingFile) Write(p []byte) (int, error) {
	f.cancel()
	return len(p), nil
}

// files has a method for each function that works on a backup or on a stopped process.
type files struct {
	*node.Survivor
	replica        *node.Survivor
	history, image io.Reader
	restored       node.Config
}

func (f *files) Restore(ctx context.Context) (backup.Summary, error) {
	return node.Restore(ctx, f.restored, f.history)
}

func (f *files) Verify(ctx context.Context) (backup.Summary, error) {
	return backup.Verify(ctx, f.history)
}

func (f *files) VerifyImage(ctx context.Context) (backup.Summary, error) {
	return backup.VerifyImage(ctx, f.image)
}

func (f *files) SalvageBackup(ctx context.Context, w io.Writer) error {
	return machine.SalvageBackup(ctx, f.replica, 1, counts{}, w)
}

func (f *files) CheckSnapshots(ctx context.Context) error {
	return machine.CheckSnapshots(ctx, f.replica)
}

// survivor stops the first process, and opens its directory.
func survivor(t *testing.T, c *nodetest.Cluster) *node.Survivor {
	t.Helper()
	dir := c.Node(1).Config().Dir
	c.Stop(1)
	s := must(node.OpenSurvivor(dir, storage.Options{FS: c.Files(1)}))
	t.Cleanup(func() { _ = s.Close() })
	return s
}

func openFiles(t *testing.T) scene {
	t.Helper()
	nodes := nodetest.New(t, nodetest.Config{Processes: 1})
	replicas, r := start(t, newReplica)
	for range 3 {
		nodes.Broadcast(1, nil)
	}
	must(r.Do(t.Context(), nil))
	var history, image bytes.Buffer
	summary := must(nodes.Node(1).Backup(t.Context(), &history, node.BackupOptions{}))
	must(r.Backup(t.Context(), &image))

	f := &files{restored: nodes.Node(1).Config()}
	f.restored.Cluster = summary.Name("restored")
	f.Survivor, f.replica = survivor(t, nodes), survivor(t, replicas)
	return scene{
		prepare: func(tr *trial) (any, []any) {
			f.restored.Storage.FS = vfs.NewMem()
			f.history, f.image = tr.cancelling(history.Bytes()), tr.cancelling(image.Bytes())
			return f, []any{tr.cancelling(nil)}
		},
		interrupt: func(_ *trial, call func()) { call() },
		effects: func(*trial) int {
			names, _ := f.restored.Storage.FS.List(f.restored.Dir) // A missing directory has none.
			return min(len(names), 1)
		},
	}
}

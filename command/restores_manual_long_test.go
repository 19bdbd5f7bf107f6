//go:build long

package command_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/smalldisk"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/nodetest"
	"paxon/process"
)

// backupStep returns the arguments of the first "paxon backup" in step 3 of a section of docs/recovery.md.
func backupStep(t *testing.T, heading string) []string {
	t.Helper()
	page, err := os.ReadFile("../docs/recovery.md")
	require.NoError(t, err)
	step := regexp.MustCompile(`(?ms)^## ` + heading + `$.*?^3\. (.*?)^4\. `).FindSubmatch(page)
	require.NotNil(t, step, "%q has no step 3", heading)
	call := regexp.MustCompile("paxon backup ([^`\n]*)").FindSubmatch(step[1])
	require.NotNil(t, call, "step 3 of %q takes no backup", heading)
	return strings.Fields(string(call[1]))
}

// fetchAsTold takes a backup with the arguments of a step. Each --to stands for the next of the processes.
func fetchAsTold(t *testing.T, args []string, file string, c *nodetest.Cluster, ids ...process.ID) error {
	t.Helper()
	var to []string
	for _, arg := range args {
		if arg == "--to" {
			to = append(to, serve(t, api.New(c.Node(ids[len(to)]))))
		}
	}
	return fetch(t, file, slices.Contains(args, "--stale"), to...)
}

// requireRestores expects that the backup of a broadcast restores the writes.
func requireRestores(t *testing.T, file string, acknowledged []entry) {
	t.Helper()
	s := &site{t: t, name: restoredName(t, file), file: file}
	s.found()
	s.acknowledged = slices.Clone(acknowledged)
	restored := s.history(1, s.write(1))
	// Writes without an answer may follow the acknowledged ones.
	require.Greater(t, len(restored), len(acknowledged), "the backup lacks writes")
	require.Equal(t, acknowledged, restored[:len(acknowledged)])
}

func TestTwoDamagedSurvivorsGiveAWholeBackup(t *testing.T) {
	t.Parallel()
	args := backupStep(t, "A majority is lost")
	c := nodetest.New(t, nodetest.Config{Processes: 5})
	var acknowledged []entry
	for i := range 48 {
		payload := fmt.Appendf(nil, "%-*s", 256<<10, fmt.Sprintf("message-%02d", i))
		at := c.Broadcast(1, payload)
		c.AwaitDelivered(at)
		acknowledged = append(acknowledged, entryOf(at, payload))
	}
	c.Kill(3, 4, 5)
	c.Stop()
	damage(t, c.Files(1), 1, acknowledged[2].Word)
	damage(t, c.Files(2), 2, acknowledged[9].Word)
	file := filepath.Join(t.TempDir(), "backup")
	for _, id := range []process.ID{1, 2} {
		require.ErrorContains(t, fromDirectory(t, file, export(t, c.Files(id), id)), "is corrupt")
	}
	c.Start(1, 2)

	require.NoError(t, fetchAsTold(t, args, file, c, 1, 2))
	requireRestores(t, file, acknowledged)
}

// The unconverted p2 does not know of the state, and may keep only a part of the history.
func TestARefusalForTheStateEndsTheBackup(t *testing.T) {
	t.Parallel()
	s := &site{first: follower, others: plain, truncates: true, t: t, name: "old"}
	s.found()
	s.fill()
	converted, unconverted := serve(t, api.New(s.nodes.Node(1))), serve(t, api.New(s.nodes.Node(2)))
	err := fetch(t, filepath.Join(t.TempDir(), "backup"), false, converted, unconverted)
	require.ErrorContains(t, err, refusals["handler"])
}

// damage changes the first byte of a word, in each segment of a log that has it.
func damage(t *testing.T, files vfs.FS, id process.ID, word string) {
	t.Helper()
	dir := files.PathJoin(id.String(), "log")
	names, err := files.List(dir)
	require.NoError(t, err)
	for _, name := range names {
		f, err := files.OpenReadWrite(files.PathJoin(dir, name), vfs.WriteCategoryUnspecified)
		require.NoError(t, err)
		content, err := io.ReadAll(f)
		require.NoError(t, err)
		if at := bytes.Index(content, []byte(word)); at >= 0 {
			_, err = f.WriteAt([]byte{'?'}, int64(at))
			require.NoError(t, err)
		}
		require.NoError(t, f.Close())
	}
}

func TestTheBackupOfFullDisksLosesNothing(t *testing.T) {
	t.Parallel()
	args := backupStep(t, "A disk is full")
	sizes := map[process.ID]int64{1: 7 << 20, 2: 8 << 20, 3: 16 << 20}
	c := nodetest.New(t, nodetest.Config{Configure: func(id process.ID, c *node.Config) {
		c.Storage.FS = smalldisk.New(c.Storage.FS, "/", sizes[id])
	}})
	acknowledged := writeUntilTheEnd(t, c.Node(3), c.Node(2))
	for _, id := range []process.ID{1, 2} {
		require.ErrorIs(t, c.AwaitEnd(id), syscall.ENOSPC)
	}

	c.Kill() // Steps 1 and 2.
	for _, id := range c.Processes() {
		files := c.Files(id)
		require.NoError(t, files.RemoveAll(files.PathJoin(id.String(), "full.json")))
	}
	file := filepath.Join(t.TempDir(), "backup")
	if slices.Contains(args, "--dir") { // An operator may take any directory.
		require.NoError(t, fromDirectory(t, file, export(t, c.Files(1), 1)))
	} else {
		c.Start(2, 3) // The disk of p1 could fill again, and a majority is enough.
		require.NoError(t, fetchAsTold(t, args, file, c, 2, 3))
	}
	requireRestores(t, file, acknowledged)
}

// writeUntilTheEnd writes at a process until another one has ended. It returns the acknowledged writes.
func writeUntilTheEnd(t *testing.T, at, other *node.Node) (acknowledged []entry) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	go func() {
		<-other.Done()
		cancel()
	}()
	for {
		payload := fmt.Appendf(nil, "%-*d", 32<<10, len(acknowledged))
		position, err := at.Broadcast(ctx, payload)
		if err != nil {
			require.ErrorIs(t, err, context.Canceled)
			return acknowledged
		}
		acknowledged = append(acknowledged, entryOf(position, payload))
	}
}

package released_test

import (
	"context"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/owner"
	"paxon/machine"
	"paxon/node"
	"paxon/node/released"
)

// A snapshot has the first note. The history behind it has the rewind, and the second note.
func TestRewound(t *testing.T) {
	expected := diary{"ahead": {1, noon().Add(time.Hour), 1, 0}, "rewound": {1, noon(), 1, 0}}
	archive := released.Unpack(t, "rewound")
	for _, kind := range kindsOfMachine() {
		t.Run(kind, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			for _, r := range replicas(t, machine.Config{}, filepath.Join(archive, kind)) {
				require.Equal(t, expected, notesOf(ctx, t, r))
			}
		})
	}
}

func ownerOf(t *testing.T, path ...string) owner.Owner {
	t.Helper()
	o, err := owner.Read(vfs.Default, filepath.Join(path...))
	require.NoError(t, err)
	return o
}

// The folders and the mark of a process name one owner, so another cluster refuses its database.
func TestOwners(t *testing.T) {
	dir := filepath.Join(released.Unpack(t, "rewound"), "durable", "p2")
	expected := owner.Owner{Process: 2, Directory: ownerOf(t, dir, "log").Directory, Cluster: "released"}
	for _, folder := range []string{"log", "history", "machine"} {
		require.Equal(t, expected, ownerOf(t, dir, folder), folder)
	}
	other := node.Config{Cluster: "other", Process: 2, Dir: t.TempDir(), Peers: peers(t), Logger: quiet()}
	_, err := machine.Open(machine.Config{Node: other, FirstVersion: 1}, &kept{path: dir + ".json"})
	require.ErrorContains(t, err, "belongs to "+expected.String())
}

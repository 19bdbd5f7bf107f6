package server

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/examples/etcd/store"
	"paxon/machine"
	"paxon/tob"
)

func TestAJournalHasTheAppliedCommandsButATornOne(t *testing.T) {
	name, state := filepath.Join(t.TempDir(), "journal"), store.New(nil)
	var j journal
	require.NoError(t, j.open(name, state))
	commands := []machine.Command{
		{Bytes: []byte("\n\xff"), At: tob.Position{Instance: 1, Offset: 2}, Time: time.Unix(3, 4).UTC()},
		{Bytes: store.Encode(store.Sweep{}), At: tob.Position{Instance: 5}, Version: 1, Term: 6},
	}
	for _, c := range commands {
		state.Apply(c)
	}
	_, err := j.file.WriteString(`{"Bytes":"cw`)
	require.NoError(t, err)
	require.NoError(t, j.close())
	require.NoError(t, j.close())

	read, err := ReadJournal(name)
	require.NoError(t, err)
	require.Equal(t, commands, read)

	_, err = Open(Config{Journal: name})
	require.ErrorContains(t, err, "expected a new file")
	require.NoError(t, os.WriteFile(name, []byte("{}\nno\n"), 0o600))
	_, err = ReadJournal(name)
	require.ErrorContains(t, err, "journal:2: expected a command")
}

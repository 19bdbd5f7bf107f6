package explore_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/history/keys"
)

// changes is a search of CASPaxos with two processes.
func changes(t *testing.T, of string, crashes, waits int, quorums ...int) explore.Config {
	t.Helper()
	c, err := setting.Setting{
		Variant: "paxos", Part: setting.CASPaxos, Processes: 2, Instances: 1, Changes: of,
		Crashes: crashes, Recoveries: crashes, Waits: waits, Quorums: quorums,
	}.Config()
	require.NoError(t, err)
	return c
}

// A value made by a client of the same process is not one made by another process.
func TestMarkOfOthers(t *testing.T) {
	m := changes(t, "set,read;set,delete", 0, 0).Model
	i := slices.IndexFunc(m.Sometimes, func(m explore.Mark) bool {
		return m.Name == "a call is answered with what another has made"
	})
	for _, of := range []struct {
		number int
		kind   keys.Kind
		exists bool
		value  string
		seen   bool
	}{
		{1, keys.Set, true, "1;|/1", false},
		{2, keys.Read, true, "1;|/1", false},
		{2, keys.Read, true, "3;|/3", true},
		{2, keys.Read, true, "1;|/3/1", true},
		{2, keys.Read, true, "1;|4/1", false}, // 4 is the version of a tombstone.
		{4, keys.Delete, false, "", false},    // It may have deleted what its own process has made.
	} {
		s := caspaxostest.Sight{
			Kind: caspaxostest.Answered, Status: caspaxos.Done, Exists: of.exists, Version: 4,
			Value: of.value, Result: true, Call: caspaxostest.Call{Number: of.number, Kind: of.kind},
		}
		require.Equal(t, of.seen, m.Sometimes[i].Seen(s.By(1), false), "%+v", of)
	}
}

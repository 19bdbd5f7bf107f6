package storage

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/process"
)

// agreeing returns an identity with members and limits.
func agreeing(members, limits string) Identity {
	id := testIdentity
	id.Members, id.Limits = members, limits
	return id
}

// TestAgreed opens a directory again, with the same members and limits and with others.
func TestAgreed(t *testing.T) {
	fs := vfs.NewCrashableMem()
	right := agreeing("p1, p2, p3", "window=2")
	s := openTest(t, fs) // As an older build does, which has no such file.
	require.NoError(t, s.Close())
	s, err := Open(testDir, right, testOptions(fs))
	require.NoError(t, err)
	crashed := crash(fs, rand.New(rand.NewPCG(1, 1)))
	require.NoError(t, s.Close())

	for _, test := range []struct {
		id    Identity
		what  string
		words []string
	}{
		{agreeing("p3", "window=2"), "members", []string{"of p1, p2, p3, not of p3", "paxon members"}},
		{agreeing("p1, p2, p3", "window=1"), "limits", []string{"window=2, not window=1", "paxon members"}},
	} {
		_, err := Open(testDir, test.id, testOptions(crashed))
		var agreed *AgreedError
		require.ErrorAs(t, err, &agreed)
		require.Equal(t, test.what, agreed.What)
		for _, word := range test.words {
			require.ErrorContains(t, err, word)
		}
	}
	s, err = Open(testDir, right, testOptions(crashed))
	require.NoError(t, err)
	require.EqualValues(t, 3, s.Incarnation(), "a start that was refused is none")
	require.NoError(t, s.Close())
	require.NoError(t, openTest(t, crashed).Close(), "a start without members and limits is not refused")
}

// TestAgreedOfALaterBuild opens two directories of later builds: one with a fact that this build does not
// know, and one in an unknown format.
func TestAgreedOfALaterBuild(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s, err := Open(testDir, agreeing("p1", ""), testOptions(fs))
	require.NoError(t, err)
	require.NoError(t, s.Close())
	path := s.path(agreedName)
	later := agreedFile{Format: agreedVersion, Agreed: map[string]string{"members": "p1", "votes": "2, 1, 1"}}
	require.NoError(t, writeSummed(fs, path, &later, &later.Checksum))
	s, err = Open(testDir, agreeing("p1", "window=2"), testOptions(fs))
	require.NoError(t, err)
	require.NoError(t, s.Close())
	var f agreedFile
	require.NoError(t, readSummed(fs, path, &f, &f.Checksum))
	require.Equal(t, map[string]string{"members": "p1", "limits": "window=2", "votes": "2, 1, 1"}, f.Agreed)

	newer := map[string]any{"format": agreedVersion + 1, "members": []int{1, 2}, "checksum": ""}
	newer["checksum"] = checksum(newer)
	require.NoError(t, writeJSON(fs, path, newer))
	_, err = Open(testDir, agreeing("p1", "window=2"), testOptions(fs))
	require.ErrorContains(t, err, fmt.Sprintf("format of agreed.json %d", agreedVersion+1))
}

// TestAgreedIsChecked changes a byte of the file.
func TestAgreedIsChecked(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s, err := Open(testDir, agreeing("p1, p2", ""), testOptions(fs))
	require.NoError(t, err)
	require.NoError(t, s.Close())
	change(t, fs, s.path(agreedName), func(b []byte) { b[len(b)/2]++ })
	_, err = Open(testDir, agreeing("p1, p2", ""), testOptions(fs))
	var corrupt *CorruptError
	require.ErrorAs(t, err, &corrupt)
	require.Equal(t, s.path(agreedName), corrupt.File)
}

// TestMembersThatWereMet opens a directory that does not have the members, but has talked to some.
func TestMembersThatWereMet(t *testing.T) {
	fs := vfs.NewCrashableMem()
	s := openTest(t, fs)
	for p, directory := range map[process.ID]string{2: "two", 3: "three"} {
		_, err := s.Recognize(p, directory)
		require.NoError(t, err)
	}
	require.NoError(t, s.Close())
	require.NoError(t, fs.Remove(s.path(startsName))) // The builds without agreed.json had none.
	_, err := Open(testDir, agreeing("p1, p3", ""), testOptions(fs))
	require.ErrorContains(t, err, "belongs to the cluster of p2 and others, not of p1, p3")
	s, err = Open(testDir, agreeing("p1, p2, p3", ""), testOptions(fs))
	require.NoError(t, err)
	require.NoError(t, s.Close())
}

package handover

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/node/released"
)

// fileIn returns the path of the file in a new directory that looks like one of a process.
func fileIn(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "identity.json"), nil, 0o600))
	return filepath.Join(dir, fileName)
}

func loaded(t *testing.T, path string) (all []kv.Lifetime) {
	t.Helper()
	require.NoError(t, load(path, func(l kv.Lifetime) { all = append(all, l) }))
	return all
}

func TestTheFileHasFormat1(t *testing.T) {
	const file1 = format1 + "\x69\x5a\xe7\xa2"
	path, all := fileIn(t), []kv.Lifetime{{Key: "k", Version: 2, ID: 3, Left: 4}}
	_, err := save(path, slices.Values(all))
	require.NoError(t, err)
	b, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, file1, string(b))
	require.Equal(t, all, loaded(t, path))

	for at := range len(file1) {
		wrong := []byte(file1)
		wrong[at] ^= 1
		for _, damaged := range [][]byte{wrong, b[:at]} {
			require.NoError(t, os.WriteFile(path, damaged, 0o600))
			err := load(path, func(kv.Lifetime) { t.Errorf("learned from %q", damaged) })
			require.ErrorContains(t, err, "damaged")
		}
	}
}

func TestTheFileOfARelease(t *testing.T) {
	for _, archive := range []string{"registers3", "ordered3"} {
		all := loaded(t, filepath.Join(released.Unpack(t, archive), "p1", fileName))
		require.Len(t, all, 1)
		require.Equal(t, "session", all[0].Key)
		require.InDelta(t, 1e9, all[0].Left.Seconds(), 60, "it was set with that lifetime")
	}
}

func TestAnEmptiedDirectoryStaysEmpty(t *testing.T) {
	path := filepath.Join(t.TempDir(), fileName)
	_, err := save(path, slices.Values([]kv.Lifetime{{Key: "k"}}))
	require.NoError(t, err)
	require.NoFileExists(t, path)
}

func TestTheFileFollowsTheLifetimes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path, log := fileIn(t), logrus.New()
		start := func() (*kv.Expiry, func()) {
			x := kv.NewExpiry(kvtest.NewMemory(), time.Second, log)
			return x, Keep(filepath.Dir(path), x, log)
		}
		item := func(version, mark uint64) kv.Item {
			value := kv.Value{TTL: 30 * time.Second, Mark: mark << 32}
			return kv.Item{Exists: true, Version: version, Value: value.Encode()}
		}
		x, stop := start()
		x.Changed("k", item(1, 1))
		<-time.After(26 * time.Second)
		require.Equal(t, 10*time.Second, loaded(t, path)[0].Left, "what a crash leaves")
		stop()

		_, stop = start() // It sees no item, like a process that has no quorum.
		stop()

		x, stop = start()
		require.Equal(t, 4*time.Second, x.Remaining("k", item(1, 1)))
		stop()

		x, stop = start()
		require.Equal(t, 30*time.Second, x.Remaining("k", item(2, 2)), "a lifetime that was renewed since")
		x.Changed("k", kv.Item{Version: 3})
		stop()
		require.NoFileExists(t, path)
	})
}

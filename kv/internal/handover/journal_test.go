package handover

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/kv/kvtest"
	"paxon/node/released"
)

// journal1 continues file1 with one record. It has the entry of format1 again, and 3 ns have passed.
const journal1 = "LIFETIMES-JOURNAL\x01\x69\x5a\xe7\xa2" +
	format1 + "\x00\x00\x00\x00\x00\x00\x00\x03" + "\xeb\x73\xc8\x16"

func TestTheJournalHasFormat1(t *testing.T) {
	path, all := fileIn(t), []kv.Lifetime{{Key: "k", Version: 2, ID: 3, Left: 4}}
	_, err := save(path, slices.Values(all))
	require.NoError(t, err)
	passed := func() time.Duration { return 3 }
	require.NoError(t, appendRecord(path+journalSuffix, slices.Values(all), passed))
	b, err := os.ReadFile(path + journalSuffix)
	require.NoError(t, err)
	require.Equal(t, journal1, string(b))
	require.Equal(t, []kv.Lifetime{{Key: "k", Version: 2, ID: 3, Left: 1}, all[0]}, loaded(t, path))

	for at := range len(journal1) { // A wrong checksum in the head is what an earlier build leaves behind.
		wrong := []byte(journal1)
		wrong[at] ^= 1
		for _, damaged := range [][]byte{wrong, b[:at]} {
			require.NoError(t, os.WriteFile(path+journalSuffix, damaged, 0o600))
			require.Equal(t, all, loaded(t, path), "%q", damaged)
		}
	}
}

// The file has the lifetime of session, and only the journal has that of late.
func TestAReleasedJournalIsRead(t *testing.T) {
	path := filepath.Join(released.Unpack(t, "journaled"), "p1", fileName)
	left := map[string]float64{}
	for _, l := range loaded(t, path) {
		left[l.Key] = l.Left.Seconds()
	}
	require.InDeltaMapValues(t, map[string]float64{"session": 1e9 - 20, "late": 1e6 - 10}, left, 5)

	require.NoError(t, os.Remove(path+journalSuffix))
	require.Len(t, loaded(t, path), 1)
}

func FuzzJournal(f *testing.F) {
	f.Add([]byte(journal1))
	f.Fuzz(func(t *testing.T, journal []byte) {
		for _, r := range records(journal, []byte(journal1[:len(journalHeader)+4])) {
			require.Contains(t, string(journal), string(r.answer))
		}
	})
}

func TestWritesFollowTheChanges(t *testing.T) {
	const keys, ttl = 100, time.Hour
	synctest.Test(t, func(t *testing.T) {
		path, log := fileIn(t), logrus.New()
		x := kv.NewExpiry(kvtest.NewMemory(), time.Second, log)
		defer Keep(filepath.Dir(path), x, log)()
		ends, version := map[string]time.Time{}, uint64(0)
		set := func(key string) {
			version++
			value := kv.Value{TTL: ttl, Mark: version << 32}
			x.Changed(key, kv.Item{Exists: true, Version: version, Value: value.Encode()})
			ends[key] = time.Now().Add(ttl)
		}
		for i := range keys {
			set(strconv.Itoa(i))
		}
		var file []byte
		rewrites := 0
		for round := range 60 {
			set("hot")
			<-time.After(period)
			synctest.Wait()
			now, err := os.ReadFile(path)
			require.NoError(t, err)
			if !slices.Equal(now, file) {
				file, rewrites = now, rewrites+1
			}
			afterCrash := kv.NewExpiry(kvtest.NewMemory(), time.Second, log)
			require.NoError(t, load(path, afterCrash.Learn))
			learned := slices.Collect(afterCrash.Lifetimes())
			require.Len(t, learned, keys+1)
			for _, l := range learned {
				require.Equal(t, time.Until(ends[l.Key]), l.Left, "%s in round %d", l.Key, round)
			}
		}
		require.Equal(t, 2, rewrites, "at first, and when the journal has grown as long as the file")
	})
}

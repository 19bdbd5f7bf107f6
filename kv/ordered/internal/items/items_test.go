package items

import (
	"bytes"
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
	"paxon/machine/state"
)

var rewrite = flag.Bool("rewrite", false, "write the files of a new format to testdata")

func encode(versions uint64, entries ...Entry) []byte {
	b := Command{Versions: versions}.Append(nil)
	for _, e := range entries {
		b = e.Append(b)
	}
	return b
}

func apply(s *State, command []byte) error {
	_, err := Applied(s.Apply(state.Command{Bytes: command}))
	return err
}

func value(text string) kv.Item { return kv.Item{Exists: true, Value: []byte(text)} }

// change is the entry that makes an item of the one that a state has.
func change(s *State, key string, after kv.Item) Entry {
	return Entry{Key: key, Checked: true, Before: s.Get(key), Number: 1, After: after}
}

func imageOf(tb testing.TB, image state.Image) []byte {
	tb.Helper()
	var b bytes.Buffer
	require.NoError(tb, image(&b))
	return b.Bytes()
}

func snapshot(tb testing.TB, s *State) state.Image {
	tb.Helper()
	image, err := s.Snapshot()
	require.NoError(tb, err)
	return image
}

func restored(tb testing.TB, image []byte) *State {
	tb.Helper()
	s := &State{}
	require.NoError(tb, apply(s, encode(1, Entry{Key: "replaced", Number: 1, After: value("x")})))
	require.NoError(tb, s.Restore(bytes.NewReader(image)))
	return s
}

func TestRejected(t *testing.T) {
	var contests []Contest
	s := &State{Contested: func(c Contest) { contests = append(contests, c) }}
	stale := encode(1, Entry{Key: "blind", Number: 1, After: value("x")}, change(s, "a", value("late")))
	require.NoError(t, apply(s, encode(1, change(s, "a", value("first")))))
	require.ErrorIs(t, apply(s, stale), ErrConflict)
	assert.Equal(t, map[string]kv.Item{"a": {Exists: true, Version: 1, Value: []byte("first")}},
		maps.Collect(s.All()))
	assert.Equal(t, []Contest{{Keys: []string{"a"}, Rejected: true}}, contests)
}

// TestAgainstMap makes random changes, in keys that crowd a few shards. Deletions are forgotten on the way,
// and an image is written long after its snapshot.
func TestAgainstMap(t *testing.T) {
	var keys []string
	for i := 0; len(keys) < 300; i++ {
		if key := strconv.Itoa(i); hashOf(key)>>(64-shardBits) < 3 {
			keys = append(keys, key)
		}
	}
	r, s, want := rand.New(rand.NewPCG(1, 2)), &State{}, map[string]kv.Item{}
	for round := range 20 {
		image, captured := snapshot(t, s), maps.Clone(want)
		for range 1000 {
			key, after := keys[r.IntN(len(keys))], kv.Item{}
			if r.IntN(20) >= round { // The table grows, and then shrinks.
				after = value(key)
			}
			after.Version = s.version + 1
			require.NoError(t, apply(s, encode(Remembered/50, change(s, key, after))))
			if delete(want, key); after.Exists {
				want[key] = after
			}
		}
		require.Equal(t, want, maps.Collect(s.All()))
		require.EqualValues(t, len(want), s.Len())
		require.ElementsMatch(t, slices.Collect(maps.Keys(want)), listed(s, 1+round))
		require.Equal(t, captured, maps.Collect(restored(t, imageOf(t, image)).All()))
		again := restored(t, imageOf(t, snapshot(t, s)))
		require.Equal(t, s.Bytes(), again.Bytes())
		for _, key := range keys {
			require.Equal(t, s.Get(key), again.Get(key))
			require.Equal(t, want[key].Value, s.Get(key).Value)
		}
	}
	require.NoError(t, apply(s, encode(Remembered)))
	used := 0
	for _, shard := range &s.table.shards {
		used += int(shard.used)
	}
	assert.Equal(t, len(want), used, "the cells of old deletions are free")
}

func listed(s *State, count int) (all []string) {
	for cursor := uint64(0); ; {
		keys, next := s.List(cursor, count)
		if all, cursor = append(all, keys...), next; next == 0 {
			return all
		}
	}
}

// TestPatch shows that the command for a small change of a long value is short, also if the header changes.
func TestPatch(t *testing.T) {
	data := make([]byte, 100_000)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	s := &State{}
	for i, next := range [][]byte{
		data, slices.Concat(data, []byte("more")),
		slices.Concat(data[:500], data[510:], []byte("more")), data[:500],
	} {
		after := kv.Item{Exists: true, Value: kv.Value{TTL: 1, Mark: uint64(i), Data: next}.Encode()}
		command := encode(1, change(s, "k", after))
		require.NoError(t, apply(s, command))
		assert.Equal(t, after.Value, s.Get("k").Value)
		assert.Equal(t, i > 0, len(command) < 200, "change %d has %d bytes", i, len(command))
	}
}

// TestFormat1 opens an image and applies a command with each kind of entry, as they were first written.
func TestFormat1(t *testing.T) {
	long := string(bytes.Repeat([]byte("0123456789"), 30))
	if *rewrite {
		s := &State{}
		require.NoError(t, apply(s, encode(4,
			Entry{Key: "long", Number: 1, After: value(long)},
			Entry{Key: "goes", Number: 2, After: value("x")},
			Entry{Key: "gone", Number: 3}, Entry{Key: "", Number: 4, After: value("")})))
		require.NoError(t, os.WriteFile("testdata/format1.image", imageOf(t, snapshot(t, s)), 0o600))
		require.NoError(t, os.WriteFile("testdata/format1.command", encode(2,
			change(s, "long", value(long+"!")), change(s, "goes", kv.Item{}),
			Entry{Key: "gone", Checked: true, Before: s.Get("gone")},
			Entry{Key: "new", Number: 2, After: value("y")}), 0o600))
	}
	s := restored(t, fixture(t, "image"))
	require.NoError(t, apply(s, fixture(t, "command")))
	for key, want := range map[string]kv.Item{
		"long": {Exists: true, Version: 5, Value: []byte(long + "!")},
		"goes": {Version: 5}, "gone": {Version: 3},
		"":    {Exists: true, Version: 4, Value: []byte{}},
		"new": {Exists: true, Version: 6, Value: []byte("y")},
	} {
		assert.Equal(t, want, s.Get(key), key)
	}
	require.ErrorContains(t, s.Restore(bytes.NewReader([]byte(imageMagic+"\x02"))), "format 2, expected 1")
}

// TestFormat2 applies a command with a deadline, as it was first written.
func TestFormat2(t *testing.T) {
	const written = "\x02\x80\x80\xf9\xc0\xc1\xc4\x82\x03\x00\x01\x02\x01k\x01\x01v"
	deadline := time.Unix(1_700_000_000, 0)
	entry := Entry{Key: "k", Number: 1, After: value("v")}
	head := Command{Versions: 1, Deadline: deadline.UnixMicro()}.Append(nil)
	require.Equal(t, written, string(entry.Append(head)))

	s := &State{}
	_, err := Applied(s.Apply(state.Command{Bytes: []byte(written), Time: deadline}))
	require.ErrorIs(t, err, ErrLate)
	require.Zero(t, s.Get("k"))
	_, err = Applied(s.Apply(state.Command{Bytes: []byte(written), Time: deadline.Add(-time.Microsecond)}))
	require.NoError(t, err)
	require.Equal(t, kv.Item{Exists: true, Version: 1, Value: []byte("v")}, s.Get("k"))
}

func fixture(tb testing.TB, kind string) []byte {
	tb.Helper()
	b, err := os.ReadFile("testdata/format1." + kind)
	require.NoError(tb, err)
	return b
}

// FuzzState shows that no bytes make a replica panic, and that a command which fails changes nothing.
func FuzzState(f *testing.F) {
	image, command := fixture(f, "image"), fixture(f, "command")
	for i := range command {
		f.Add(image, command[:i])
	}
	f.Add(image[:len(image)-1], command)
	f.Fuzz(func(t *testing.T, image, command []byte) {
		s := &State{Contested: func(Contest) {}}
		if s.Restore(bytes.NewReader(image)) != nil {
			return
		}
		before := maps.Collect(s.All())
		if apply(s, command) != nil {
			require.Equal(t, before, maps.Collect(s.All()))
		}
		require.Equal(t, maps.Collect(s.All()), maps.Collect(restored(t, imageOf(t, snapshot(t, s))).All()))
	})
}

package store

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/wire"
)

// realStore is a store on the real storage, after the recovery of its registers.
type realStore struct {
	*Store
	storage *storage.Storage
	found   map[uint64]process.Record
}

// realSegment is the length of a segment of a realStore. It has room for a few long values.
const realSegment = 8 * longValue

func openRealStore(t *testing.T, fs vfs.FS) realStore {
	t.Helper()
	codec, err := wire.New(wire.Vmihailenco, register.Copy{}, proven.Copy{})
	require.NoError(t, err)
	id := storage.Identity{Cluster: "test", Process: 1, Variant: "paxos"}
	log, err := storage.Open("p1", id, storage.Options{FS: fs, SegmentBytes: realSegment})
	require.NoError(t, err)
	s := realStore{New(log, codec, nil, time.Now), log, map[uint64]process.Record{}}
	s.Stored(storage.BatchSpace, func(key uint64, r process.Record) bool {
		s.found[key] = r
		return true
	})
	require.NoError(t, s.err)
	require.NoError(t, log.Err())
	return s
}

// writesValue puts the record of instance 1, and reports whether more than its rounds go to the log.
func (s realStore) writesValue(r process.Record) bool {
	before := s.storage.Backlog()
	s.Put(storage.BatchSpace, 1, r, nil)
	return s.storage.Backlog()-before > longValue/2
}

// longCopy returns a copy whose value repeats one letter.
func longCopy(read uint64, letter byte) register.Copy {
	return register.Copy{Read: register.Round{Number: read}, Value: bytes.Repeat([]byte{letter}, longValue)}
}

func TestALongValueIsWrittenOnce(t *testing.T) {
	fs := vfs.NewMem()
	s := openRealStore(t, fs)
	require.True(t, s.writesValue(longCopy(1, 'a')))
	require.False(t, s.writesValue(longCopy(2, 'a')))
	require.True(t, s.writesValue(longCopy(3, 'b')))
	require.True(t, s.values.deliver(1, longCopy(3, 'b').Value))
	require.False(t, s.writesValue(longCopy(4, 'b')), "after the delivery")
	require.NoError(t, s.storage.Close())

	s = openRealStore(t, fs)
	require.Equal(t, longCopy(4, 'b'), s.found[1])
	require.True(t, s.values.deliver(1, longCopy(4, 'b').Value), "the history needs no copy after a restart")
	require.False(t, s.writesValue(longCopy(5, 'b')), "after a restart")
	s.Forget(storage.BatchSpace, 2)
	require.True(t, s.writesValue(longCopy(6, 'b')), "after a Forget")
	require.NoError(t, s.storage.Close())
}

func TestAByzantineVoteWritesNoValueAgain(t *testing.T) {
	fs := vfs.NewMem()
	s := openRealStore(t, fs)
	c := proven.Copy{Accept: proven.Accept{Value: longCopy(0, 'a').Value, Signature: []byte("signed")}}
	require.True(t, s.writesValue(c))
	c.Vote.View = 2
	require.False(t, s.writesValue(c))
	require.NoError(t, s.storage.Close())
	s = openRealStore(t, fs)
	require.Equal(t, c, s.found[1])
	require.NoError(t, s.storage.Close())
}

func TestAShortValueIsWrittenAgain(t *testing.T) {
	s := openRealStore(t, vfs.NewMem())
	short := register.Copy{Value: make(register.Value, longValue-1)}
	require.True(t, s.writesValue(short))
	require.True(t, s.writesValue(short))
	require.NoError(t, s.storage.Close())
}

// One constructor may put a record before another one reads what the start has found.
func TestALateStoredHidesNoPut(t *testing.T) {
	fs := vfs.NewMem()
	s := openRealStore(t, fs)
	require.True(t, s.writesValue(longCopy(1, 'a')))
	require.NoError(t, s.storage.Close())
	s = openRealStore(t, fs)
	require.True(t, s.writesValue(longCopy(2, 'b')))
	s.Stored(storage.BatchSpace, func(uint64, process.Record) bool { return true })
	require.True(t, s.writesValue(longCopy(3, 'a')))
	require.NoError(t, s.storage.Close())
}

func TestTheBytesOfAPartsOwnRecordMayChange(t *testing.T) {
	values := newLoggedValues()
	buffer := make([]byte, longValue)
	values.put(1, struct{ Bytes []byte }{buffer}, buffer)
	buffer[0]++
	require.False(t, values.hasLong(1, slices.Clone(buffer)))
}

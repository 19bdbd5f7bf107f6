package store

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/wire"
)

// disk is a write-ahead log whose fsyncs end when the test says so.
type disk struct {
	puts       int
	forgets    []uint64
	forces     []func(error)
	stored     map[byte][]byte
	backlog    int
	standstill time.Duration

	now       bool // ForceNow succeeds.
	slow      bool // ForceIfQuick does nothing.
	failed    error
	forcedNow int // How often it has.
}

func (d *disk) PutValue(space byte, _ uint64, head, value, tail []byte) {
	d.puts++
	d.stored[space] = slices.Concat(head, value, tail)
}

func (d *disk) Amend(byte, uint64, []byte, []byte) { d.puts++ }

func (d *disk) ForceNow() (bool, error) {
	if d.now {
		d.forcedNow++
	}
	return d.now, d.failed
}

func (d *disk) ForceIfQuick() (bool, error) {
	if d.slow {
		return false, nil
	}
	return d.ForceNow()
}

func (d *disk) Forget(_ byte, below uint64) { d.forgets = append(d.forgets, below) }
func (d *disk) Force(done func(error))      { d.forces = append(d.forces, done) }
func (d *disk) Standstill() time.Duration   { return d.standstill }
func (d *disk) Backlog() int                { return d.backlog }

func (d *disk) StoredValues(space byte, yield func(key uint64, rec, value []byte) bool) {
	if rec, ok := d.stored[space]; ok {
		yield(7, rec, nil)
	}
}

type record struct{ N uint64 }

func newTestStore(t *testing.T) (s *Store, d *disk, now *time.Time, run func()) {
	t.Helper()
	codec, err := wire.New(wire.Vmihailenco, record{}, register.Copy{})
	require.NoError(t, err)
	d = &disk{stored: map[byte][]byte{}, standstill: time.Hour}
	now = new(time.Time)
	var posted []func()
	post := func(call func()) bool {
		posted = append(posted, call)
		return true
	}
	run = func() {
		for _, call := range posted {
			call()
		}
		posted = nil
	}
	return New(d, codec, post, func() time.Time { return *now }), d, now, run
}

func TestATurnIsForcedOnce(t *testing.T) {
	s, d, _, run := newTestStore(t)
	var done []int
	note := func(n int) func() { return func() { done = append(done, n) } }
	s.Put(1, 1, record{1}, note(1))
	s.Put(1, 2, record{2}, nil)
	s.Put(2, 3, record{3}, note(3))
	require.Empty(t, d.forces)
	require.False(t, s.Sync(false))
	require.False(t, s.Sync(false))
	require.Len(t, d.forces, 1)
	s.Put(1, 4, record{4}, note(4))
	require.False(t, s.Sync(false))
	require.Len(t, d.forces, 2, "the loop does not wait for the first")
	d.forces[0](nil)
	require.Empty(t, done, "it is the loop that calls done")
	run()
	require.Equal(t, []int{1, 3}, done)
	d.forces[1](nil)
	run()
	require.Equal(t, []int{1, 3, 4}, done)
	require.Equal(t, 4, d.puts)
}

func TestForgettingNeedsNoForce(t *testing.T) {
	s, d, _, _ := newTestStore(t)
	s.Forget(1, 9)
	require.False(t, s.Sync(false))
	require.Equal(t, []uint64{9}, d.forgets)
	require.Empty(t, d.forces)
}

func TestNothingIsAcknowledgedAfterAFailure(t *testing.T) {
	s, d, _, run := newTestStore(t)
	s.Put(1, 1, record{1}, func() { t.Error("it is acknowledged") })
	require.False(t, s.Sync(false))
	d.forces[0](errors.New("no space"))
	run()
}

func TestADiskWithoutProgressIsNotHealthy(t *testing.T) {
	s, d, now, run := newTestStore(t)
	require.True(t, s.Healthy())
	*now = now.Add(time.Hour)
	require.True(t, s.Healthy(), "there is nothing to force")
	s.Put(1, 1, record{1}, nil)
	require.False(t, s.Sync(false))
	*now = now.Add(maxStandstill - 1)
	require.True(t, s.Healthy())
	s.Put(1, 2, record{2}, nil)
	require.False(t, s.Sync(false))
	*now = now.Add(1)
	require.False(t, s.Healthy())
	d.forces[0](nil)
	run()
	require.True(t, s.Healthy(), "the first force has ended")
	*now = now.Add(2 * maxStandstill)
	require.False(t, s.Healthy())
	d.forces[1](nil)
	run()
	require.True(t, s.Healthy())
}

func TestADiskIsBehindAboveABound(t *testing.T) {
	s, d, _, _ := newTestStore(t)
	d.backlog = MaxBacklog
	require.False(t, s.Behind())
	d.backlog++
	require.True(t, s.Behind())
}

func TestALongFsyncIsHealthyWhileTheDiskTakesPieces(t *testing.T) {
	s, d, now, _ := newTestStore(t)
	s.Put(1, 1, record{1}, nil)
	require.False(t, s.Sync(false))
	*now = now.Add(time.Hour)
	d.standstill = maxStandstill - 1
	require.True(t, s.Healthy())
	d.standstill = maxStandstill
	require.False(t, s.Healthy())
}

func TestADiskThatTheClusterOutrunsDoesNotKeepUp(t *testing.T) {
	s, d, now, run := newTestStore(t)
	d.standstill = 0
	batch := register.Value("batch")
	for i, pause := range []time.Duration{0, joiningTime - 1, maxStandstill} {
		*now = now.Add(pause)
		s.Put(storage.BatchSpace, uint64(i+1), register.Copy{Value: batch}, nil)
		require.False(t, s.Sync(false))
	}
	s.Deliver(1, batch)
	s.Deliver(2, batch)
	require.True(t, s.KeepsUp(), "the disk may have written both values")
	s.Deliver(3, batch)
	require.False(t, s.KeepsUp())
	require.True(t, s.Healthy())
	d.forces[0](nil)
	run()
	*now = now.Add(maxStandstill)
	s.Deliver(4, batch)
	require.True(t, s.KeepsUp(), "a batch without a vote of this process says nothing about its disk")
}

func TestATrialLastsFromAPromptDecisionUntilItIsInVain(t *testing.T) {
	const long, late, before = 2 * maxStandstill, 2 * maxStandstill / promptShare, -1
	s, d, now, run := newTestStore(t)
	d.standstill = 0
	leads := true
	s.trial.leads = func() bool { return leads }
	instance, batch := uint64(0), register.Value("batch")
	// write decides a value before or some time after its fsync. It reports whether the process was silent.
	write := func(fsync, untilDecision time.Duration) (silent bool) {
		t.Helper()
		instance++
		s.Put(storage.BatchSpace, instance, register.Copy{Value: batch}, nil)
		require.False(t, s.Sync(false))
		*now = now.Add(fsync)
		require.True(t, s.Healthy())
		silent = !s.KeepsUp()
		if untilDecision == before {
			s.Deliver(instance, batch)
		}
		d.forces[len(d.forces)-1](nil)
		run()
		if untilDecision != before {
			*now = now.Add(untilDecision)
			s.Deliver(instance, batch)
		}
		return silent
	}
	require.False(t, write(maxStandstill-1, 0))
	require.False(t, write(long, late), "a short fsync shows nothing")
	require.False(t, write(long, late-1), "the cluster has also waited for another disk")
	leads = false
	require.True(t, write(long, before))
	require.True(t, write(trialTime-1, 0), "the others have been faster")
	require.True(t, write(trialTime, 0), "the others have had too little time")

	leads = true
	require.False(t, write(trialPause-1, 0), "the trial was in vain")
	leads = false
	require.False(t, write(long, 0), "the fsync before has ended in the pause")
	leads = true
	require.False(t, write(long, 0), "only a leader begins a trial")
	require.True(t, write(long, 0))

	s.PeerConnected()
	require.False(t, write(long, 0))
	require.True(t, write(long, 0), "a peer has connected in the pause")
	require.False(t, write(long, 0))
	require.False(t, write(long, 0), "the next pause holds")

	s.PeerConnected()
	require.False(t, write(long, 0))
	s.PeerConnected()
	s.trial.joined = now.Add(long / 2)
	require.True(t, write(long, 0))
	require.False(t, write(long, 0))
	require.True(t, write(long, 0), "a peer has connected during the fsync that has ended the trial")
}

func TestOneWindowOfOpenValuesIsNoBacklog(t *testing.T) {
	s, d, _, _ := newTestStore(t)
	requireLeftOut := func(bytes int) {
		t.Helper()
		d.backlog = MaxBacklog + bytes
		require.False(t, s.Behind())
		d.backlog++
		require.True(t, s.Behind())
	}
	s.WindowBytes = 250
	batch := make(register.Value, 100)
	s.Put(storage.BatchSpace, 1, register.Copy{Value: batch}, nil)
	s.Put(storage.BatchSpace, 1, register.Copy{Value: batch}, nil)
	requireLeftOut(100)
	s.Put(storage.BatchSpace, 2, register.Copy{Value: batch}, nil)
	s.Put(storage.BatchSpace, 3, register.Copy{Value: batch}, nil)
	requireLeftOut(250)
	s.values.deliver(1, batch)
	requireLeftOut(200)
	s.Put(storage.BatchSpace, 1, register.Copy{Value: batch}, nil) // A new leader lags.
	requireLeftOut(200)
	s.Forget(storage.BatchSpace, 3)
	requireLeftOut(100)
}

func TestStoredRecords(t *testing.T) {
	s, d, _, _ := newTestStore(t)
	s.Put(1, 7, record{42}, nil)
	var got []process.Record
	s.Stored(1, func(key uint64, r process.Record) bool {
		require.EqualValues(t, 7, key)
		got = append(got, r)
		return true
	})
	require.Equal(t, []process.Record{record{42}}, got)
	require.NoError(t, s.err)
	d.stored[2] = []byte("no record")
	s.Stored(2, func(uint64, process.Record) bool {
		t.Error("it is given out")
		return true
	})
	var wrong *wire.DecodeError
	require.ErrorAs(t, s.err, &wrong)
}

// An idle loop does a small fsync itself.
func TestALittleIsForcedAtOnce(t *testing.T) {
	s, d, _, run := newTestStore(t)
	d.now = true
	done := 0
	put := func() { s.Put(1, 1, record{1}, func() { done++ }) }
	put()
	require.False(t, s.Sync(false), "the loop is busy")
	d.forces[0](nil)
	run()
	require.Equal(t, 1, done)

	put()
	require.True(t, s.Sync(true))
	require.Equal(t, 2, done)
	require.False(t, s.Sync(true), "nothing is left")

	d.now = false // Another fsync runs.
	put()
	require.False(t, s.Sync(true))
	require.Len(t, d.forces, 2)

	d.now = true
	d.slow = true
	put()
	require.False(t, s.Sync(true), "the disk is slow")
	d.slow = false
	s.put = inlineBytes + 1
	require.False(t, s.Sync(true), "it is much")
	s.Unforced = true
	put()
	require.True(t, s.Sync(false), "it takes no time")

	d.failed = errors.New("broken")
	before := done
	put()
	require.False(t, s.Sync(true))
	require.Equal(t, before, done, "nothing is acknowledged after a failure")
}

// Only a batch that a register has put counts as stored.
func TestWhatARegisterHoldsIsStored(t *testing.T) {
	codec, err := wire.New(wire.Vmihailenco, register.Copy{})
	require.NoError(t, err)
	s := New(&disk{stored: map[byte][]byte{}}, codec, nil, time.Now)
	batch := register.Value("batch")
	s.Put(storage.BatchSpace, 1, register.Copy{Value: batch}, nil)
	s.Put(storage.BatchSpace, 2, register.Copy{Value: batch}, nil)
	s.Put(storage.BatchSpace, 3, register.Copy{}, nil)
	s.Put(storage.BatchSpace, 4, register.Copy{Value: batch}, nil)
	s.Put(storage.BatchSpace, 4, register.Copy{Value: register.Value("other")}, nil)
	require.True(t, s.values.deliver(1, batch))
	require.False(t, s.values.deliver(1, batch), "it is asked once")
	require.True(t, s.values.deliver(2, slices.Clone(batch)))
	require.False(t, s.values.deliver(3, nil))
	require.False(t, s.values.deliver(4, batch))
	require.False(t, s.values.deliver(5, batch))
	require.Empty(t, s.values.open)

	s.Put(storage.BatchSpace, 5, register.Copy{Value: batch}, nil) // A late WRITE.
	s.Put(storage.BatchSpace, 9, register.Copy{Value: batch}, nil)
	s.Forget(storage.BatchSpace, 9)
	require.Len(t, s.values.open, 1)
	require.True(t, s.values.deliver(9, batch))
}

// stallFsync lets an fsync take a time, and reports whether the disk has counted as healthy at its end.
func stallFsync(t *testing.T, s *Store, d *disk, now *time.Time, took time.Duration) (healthy bool) {
	t.Helper()
	const joined = 50 // One fsync of the disk ends so many of the store.
	for range joined {
		s.Put(1, 1, record{1}, nil)
		require.False(t, s.Sync(false))
	}
	*now = now.Add(took)
	healthy = s.KeepsUp()
	for range joined {
		s.completed()
	}
	d.forces = nil
	return healthy
}

func TestTheLimitOfAnFsyncLearnsFromAWrongSuspicion(t *testing.T) {
	const slow = 4 * time.Second
	s, d, now, _ := newTestStore(t)
	require.False(t, stallFsync(t, s, d, now, slow))
	require.True(t, stallFsync(t, s, d, now, slow))
	require.False(t, stallFsync(t, s, d, now, 2*slow))
	*now = now.Add(fading * 2 * slow)
	require.False(t, stallFsync(t, s, d, now, maxStandstill), "it has forgotten")
	require.False(t, stallFsync(t, s, d, now, time.Hour))
	require.False(t, stallFsync(t, s, d, now, 2*longestStall), "it learns only so much")
}

func TestAnFsyncWithProgressLeavesTheLimit(t *testing.T) {
	s, d, now, _ := newTestStore(t)
	d.standstill = time.Second
	require.True(t, stallFsync(t, s, d, now, time.Minute))
	d.standstill = time.Hour
	require.False(t, stallFsync(t, s, d, now, maxStandstill))
}

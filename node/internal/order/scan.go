package order

import (
	"cmp"
	"io"
	"time"

	"paxon/internal/durable"
	"paxon/internal/wait"
	"paxon/node/internal/digest"
	"paxon/register"
)

// The comparison of orders covers the history from before the start too. A file has the digests of most of
// it, and a scan hashes the rest. The file covers only durable instances. It only saves time, so it may be
// outdated or missing. Earlier builds ignore it.
const (
	digestsName = "digests"
	// scanRate is how much weight is read in a second.
	scanRate = 32 << 20
)

// weight is what it costs to hash a stored batch: its bytes, and some more for a system call.
func weight(batch register.Value) int { return len(batch) + 256 }

// saveEvery is after how much weight the file is written again: that of a log file, or more.
func (o *Checker) saveEvery() int {
	return max(int(cmp.Or(o.SegmentBytes, 64<<20)), 4*digest.MaxStored)
}

// Syncing returns the callback for an fsync of the history that begins now. It calls done, and writes the
// file if that is due. A ledger that lacks the beginning of the history is not written.
func (o *Checker) Syncing(done func()) func() {
	ledger := &o.comparison.Ledger
	if first, _ := o.Bounds(); o.unsaved < o.saveEvery() || ledger.Has().From > first || !o.Recovers {
		return done
	}
	stored := ledger.Stored(o.Directory)
	o.unsaved = 0
	return func() {
		o.Go(func() { o.save(stored) })
		done()
	}
}

// save writes the file, unless it is being written. It runs beside the event loop.
func (o *Checker) save(stored []byte) {
	if o.saving.Swap(true) {
		return
	}
	defer o.saving.Store(false)
	path := o.FS.PathJoin(o.Dir, digestsName)
	if err := durable.Replace(o.FS, path, stored); err != nil {
		o.Log.WithError(err).Warn("the digests are not saved: the next start reads more of the history")
	}
}

// load returns the ledger in the file if it is one of the history below next, or else an empty one.
func (o *Checker) load(next register.Instance) digest.Ledger {
	path := o.FS.PathJoin(o.Dir, digestsName)
	f, err := o.FS.Open(path)
	if err != nil {
		return digest.Ledger{}
	}
	stored, _ := io.ReadAll(io.LimitReader(f, digest.MaxStored)) // A part fails the checksum.
	_ = f.Close()
	ledger := digest.Load(stored, o.Directory)
	first, _ := o.Bounds()
	if has := ledger.Has(); has.From <= first && first < has.To && has.To <= next {
		if last, _ := o.Batches(has.To - 1); len(last) > 0 && ledger.EndsWith(last[0]) {
			return ledger
		}
	}
	o.Log.WithField("file", path).Info("the saved digests do not fit the history: it is hashed again")
	return digest.Ledger{}
}

// scan adds the instances below next, which are from before the start, to the comparison. It runs beside the
// event loop, at scanRate. It ends when the process stops, and the next one goes on from what it has saved.
func (o *Checker) scan(next register.Instance) {
	older, unsaved := o.load(next), 0
	var pause time.Duration
	for {
		first, _ := o.Bounds()
		l := max(older.Has().To, first)
		if l >= next {
			break
		}
		if wait.For(o.Stopped, pause) != nil {
			return
		}
		batches, err := o.Batches(l)
		if err != nil {
			if o.Stopped.Err() == nil {
				o.Log.WithError(err).Warn("the history from before the start is not compared with the peers")
			}
			return
		}
		read := 0
		for i, batch := range batches[:min(register.Instance(len(batches)), next-l)] {
			older.Add(l+register.Instance(i), batch)
			read += weight(batch)
		}
		pause = time.Duration(read) * time.Second / scanRate
		if unsaved += read; unsaved >= o.saveEvery() {
			unsaved = 0
			o.save(older.Stored(o.Directory))
		}
	}
	o.Post(func() {
		o.comparison.Prepend(&older)
		o.unsaved += unsaved
	})
}

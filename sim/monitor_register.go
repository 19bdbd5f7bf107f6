package sim

import (
	"bytes"
	"cmp"
	"slices"

	"paxon/register"
)

// The names of the register's properties (package register).
const (
	ReadWriteAbort  = "RWA Read-write-abort"
	ReadWriteCommit = "RWC Read-write-commit"
	ReadCommit      = "RC Read-commit"
	WriteCommit     = "WC Write-commit"
)

// registerLog is what the operations on one register have shown.
type registerLog struct {
	members        uint64         // A bit for each, if WatchMembers has told them.
	highestInvoked register.Round // Of all operations.
	barsReads      register.Round // The highest round that committed with a quorum which all reads meet.
	barsWrites     register.Round // Likewise.
	underWay       underWay
	readingAll     underWay // The last READALL of each process.
	writes         values   // All that were invoked.
	committed      values   // Those that committed.
	reads          values   // Reads that committed, with the value.
}

// values are rounds with values, in ascending order, each once.
type values []written

type written struct {
	round register.Round
	value register.Value
}

func (w written) compare(o written) int {
	return cmp.Or(w.round.Compare(o.round), bytes.Compare(w.value, o.value))
}

func (v *values) add(w written) { include(v, w, written.compare) }

func (p *Properties) register(l register.Instance) *registerLog { return entry(p.registers, l) }

func (r *registerLog) invoked(o Observation) {
	r.highestInvoked = r.highestInvoked.Max(o.Round)
	if o.Kind == InvokeRead {
		r.underWay.begin(o.Process, r.barsReads)
		return
	}
	r.underWay.begin(o.Process, r.barsWrites)
	r.writes.add(written{o.Round, o.Value})
}

// registerReturned checks what holds for reads and writes alike, and then for each. Before is the highest
// round that had committed when the operation was invoked.
func (p *Properties) registerReturned(r *registerLog, o Observation, before register.Round) {
	op, k, highest := "write", o.Round, r.highestInvoked.Max(p.suffix.highest(o.Instance))
	if o.Kind == ReturnRead {
		op = "read"
	}
	p.checks(ReadWriteAbort, ReadWriteCommit)
	switch {
	case !o.OK && !k.Less(highest):
		p.fail(ReadWriteAbort, "%s(%v) aborted, but the highest round is %v", op, k, highest)
	case o.OK && k.Less(before):
		p.fail(ReadWriteCommit, "%s(%v) committed, but it began after the higher round %v had committed",
			op, k, before)
	case o.OK:
		var readsApart, writesApart bool
		if p.apart != nil {
			readsApart, writesApart = p.apart(r.members)
		}
		if !p.relaxed.reads && (o.Kind == ReturnWrite || !readsApart) {
			r.barsReads = r.barsReads.Max(k)
		}
		if o.Kind == ReturnRead || !writesApart {
			r.barsWrites = r.barsWrites.Max(k)
		}
	}
	switch {
	case !o.OK:
	case o.Kind == ReturnRead:
		p.readCommitted(r, written{k, o.Value})
	default:
		p.writeCommitted(r, written{k, o.Value})
	}
}

// readCommitted checks RC and WC for a read.
func (p *Properties) readCommitted(r *registerLog, read written) {
	r.reads.add(read)
	p.checks(ReadCommit, WriteCommit)
	source := func(w written) bool { return !read.round.Less(w.round) && bytes.Equal(w.value, read.value) }
	if len(read.value) > 0 && !slices.ContainsFunc(r.writes, source) {
		p.fail(ReadCommit, "read(%v) returned %s, but no round up to it had written that",
			read.round, shown(read.value))
	}
	for _, w := range r.committed {
		p.checkWriteCommit(r, w, read)
	}
}

// writeCommitted checks WC for a write, with the reads of higher rounds that it was overtaken by.
func (p *Properties) writeCommitted(r *registerLog, w written) {
	r.committed.add(w)
	p.checks(WriteCommit)
	for _, read := range r.reads {
		p.checkWriteCommit(r, w, read)
	}
}

// checkWriteCommit checks WC for a pair of a committed write and a committed read. Other writes
// of the write's round or above that were invoked meanwhile excuse the read, even those invoked
// before the write committed.
func (p *Properties) checkWriteCommit(r *registerLog, w, read written) {
	if !w.round.Less(read.round) || bytes.Equal(w.value, read.value) {
		return
	}
	for _, other := range r.writes {
		if !other.round.Less(w.round) && !bytes.Equal(other.value, w.value) {
			return
		}
	}
	p.fail(WriteCommit, "write(%v, %s) committed, but read(%v) returned %s",
		w.round, shown(w.value), read.round, shown(read.value))
}

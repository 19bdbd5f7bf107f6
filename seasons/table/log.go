package table

import (
	"fmt"
	"slices"

	"paxon/process"
)

// Log is the replicated log at one process. Its methods never wait, and call nothing but the rows.
type Log struct {
	*ring
	state   State
	self    int // The index in All.
	awaited func(p process.ID) bool
	err     error
	// Buffers of Poll, by the index in All.
	seen   []row
	sorted []Position
}

// State is all that a Log remembers between two calls. It is comparable, for searches.
type State struct {
	own      row
	released Position
	leader   process.ID // Of own.promised.
	source   process.ID // The process whose log this one copies in its epoch, 0 before it begins.
	matched  Position   // Both logs are equal below it.
	decided  Position
	read     Position // The end of the last entry that Next has returned.
	free     Position // A leader may drop the entries that end below it.
}

// Entry is a decided entry.
type Entry struct {
	At      Position
	Payload []byte // Valid until the next call of the Log.
	// Missed is how many bytes of the log this process has skipped right before the entry. The leader had
	// dropped them.
	Missed uint64
}

// CorruptError reports a row that no process has left that way.
type CorruptError struct {
	Process process.ID
	At      Position
}

func (e *CorruptError) Error() string {
	return fmt.Sprintf("table: the ring of %v has no entry at position %d: expected a row that only its "+
		"owner writes; stop all processes, and begin with a new table", e.Process, e.At)
}

// New makes the log of one incarnation, from what its row holds. It reads on behind the last Release.
//
// A leader drops an entry from its ring once a majority has released it, and each awaited process as well.
// With a nil awaited, only the majority counts.
func New(rows process.Rows, awaited func(p process.ID) bool) *Log {
	all := rows.All()
	l := &Log{
		ring: &ring{Rows: rows, id: rows.Self(), all: all, size: Position(rows.Size())},
		self: slices.Index(all, rows.Self()), awaited: awaited,
		seen: make([]row, len(all)), sorted: make([]Position, len(all)),
	}
	own, released := load(rows, rows.Self()), Position(rows.Load(rows.Self(), Released))
	l.state = State{own: own, released: released, read: released, decided: max(released, own.first)}
	l.state.leader = l.ownerOf(own.promised)
	if own.held()-own.first > l.size || released > own.held() {
		l.err = &CorruptError{rows.Self(), own.first}
	}
	return l
}

// State returns the state. A copy of the Log by value goes on from it.
func (l *Log) State() State { return l.state }

// Err is a *CorruptError, or nil. After an error the Log takes no more steps.
func (l *Log) Err() error { return l.err }

// Epoch is the highest epoch that this process has seen, 0 before the first.
func (l *Log) Epoch() uint64 { return l.state.own.promised }

// Leader is the process that the epoch belongs to, 0 before the first. It may still be taking over.
func (l *Log) Leader() process.ID { return l.state.leader }

// ownerOf is the process that an epoch belongs to.
func (l *Log) ownerOf(epoch uint64) process.ID {
	if epoch == 0 {
		return 0
	}
	return l.all[(epoch-1)%uint64(len(l.all))]
}

// votes reports whether this process has taken over the log of its epoch. Until then it learns few decisions.
func (l *Log) votes() bool { return l.state.own.votes(l.Epoch()) }

// Leads reports whether this process may append.
func (l *Log) Leads() bool { return l.votes() && l.Leader() == l.id }

// Held is the end of this process's log. The next entry of a leader gets this position.
func (l *Log) Held() Position { return l.state.own.held() }

// Decided is the position below which this process knows the log to be decided.
func (l *Log) Decided() Position { return l.state.decided }

// Cursor is the end of the last entry that Next has returned.
func (l *Log) Cursor() Position { return l.state.read }

// Lead begins an epoch of this process, unless the present one is its own. Poll does the rest.
func (l *Log) Lead() {
	if l.Leader() != l.id && l.err == nil {
		n := uint64(len(l.seen))
		l.promise(l.Epoch() + 1 + (uint64(l.self)+n-l.Epoch()%n)%n)
	}
}

// promise ends this row's votes in all earlier epochs.
func (l *Log) promise(epoch uint64) {
	l.state.own.promised, l.state.source, l.state.matched, l.state.free = epoch, 0, 0, 0
	l.state.leader = l.ownerOf(epoch)
	l.Store(Promised, epoch)
}

// Append streams payloads into the ring of a leader, and returns how many it took. It takes none unless this
// process leads. It stops at a payload that is longer than MaxPayload, or has no room yet.
func (l *Log) Append(payloads ...[]byte) (taken int) {
	if !l.Leads() || l.err != nil {
		return 0
	}
	end := l.Held()
	for _, p := range payloads {
		if len(p) > MaxPayload(int(l.size)) || !l.makeRoom(end+Header+Position(len(p))) {
			break
		}
		end += l.putEntry(end, p)
		taken++
	}
	if taken > 0 {
		l.hold(end)
	}
	return taken
}

// slack is how many more bytes a leader drops than it needs, so that few appends store First.
const slack = 4 << 10

// makeRoom drops old entries until the leader's ring reaches up to end, and reports whether it does.
func (l *Log) makeRoom(end Position) bool {
	first := l.state.own.first
	if end <= first+l.size {
		return true
	}
	for wanted := end - l.size + min(slack, l.size/64); first < wanted; {
		next := first + l.lengthAt(first)
		if next >= l.state.free {
			break // The last released entry stays. It tells a process that skips where the log is.
		}
		if kept := l.Held() - first; kept > l.size || next-first > kept { // So the loop ends within the ring.
			l.err = &CorruptError{l.id, first}
			return false
		}
		first = next
	}
	l.drop(first)
	return end <= first+l.size
}

// drop gives up the entries below a position. The counter is stored before they are overwritten (trap D7).
func (l *Log) drop(below Position) {
	if below > l.state.own.first {
		l.state.own.first = below
		l.Store(First, uint64(below))
	}
}

// hold makes the log end at a position. The counter is stored after the bytes that it counts (trap D5).
func (l *Log) hold(end Position) {
	l.state.own.received = end + l.state.own.revoked
	l.Store(Received, uint64(l.state.own.received))
}

// Next returns the next decided entry, if there is one.
func (l *Log) Next() (e Entry, ok bool) {
	s := &l.state
	at := max(s.read, s.own.first)
	if at >= s.decided || l.err != nil {
		return e, false
	}
	n := l.lengthAt(at)
	if n > min(s.decided-at, l.size) {
		l.err = &CorruptError{l.id, at}
		return e, false
	}
	l.mine = l.get(l.id, at+Header, n-Header, l.mine)
	e, s.read = Entry{at, l.mine, uint64(at - s.read)}, at+n
	return e, true
}

// Release says that the user needs no entry below a position again, not even after a restart. The position
// must be one that Cursor has returned.
func (l *Log) Release(below Position) {
	if below > l.state.released {
		l.state.released = below
		l.Store(Released, uint64(below))
	}
}

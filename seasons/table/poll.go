package table

import (
	"bytes"
	"slices"

	"paxon/process"
)

// Poll reads the table and takes one step: it promises, copies entries, or counts votes. It reports whether
// anything has changed. The caller repeats it until then, and again when another row changes.
//
// All loads from other rows come before the first store. The search of package tabletest relies on that.
func (l *Log) Poll() (changed bool) {
	if l.err != nil {
		return false
	}
	before, epoch := l.state, l.Epoch()
	for i, p := range l.all {
		if l.seen[i] = l.state.own; i != l.self {
			l.seen[i] = load(l.Rows, p)
		}
		epoch = max(epoch, l.seen[i].promised)
	}
	switch {
	case epoch > l.Epoch():
		l.promise(epoch)
	case epoch == 0:
	case l.Leads():
		l.state.free = l.releasedByAll()
	case l.Leader() == l.id:
		l.takeOver()
	default:
		if leader := slices.Index(l.all, l.Leader()); l.seen[leader].votes(epoch) {
			l.follow(leader)
		}
	}
	l.count()
	return l.state != before
}

// takeOver is phase 1 for all positions. It copies the newest log of a majority that has promised. Those rows
// stand still until this one accepts the epoch.
func (l *Log) takeOver() {
	best, promises := l.self, 0
	for i, r := range l.seen {
		if r.promised == l.Epoch() {
			promises++
			if r.newer(l.seen[best]) {
				best = i
			}
		}
	}
	switch {
	case promises < process.Majority(len(l.seen)):
	case best == l.self:
		l.accept()
	default:
		l.follow(best)
	}
}

// follow brings this log closer to that of another row. Once they are equal, it accepts the epoch.
func (l *Log) follow(index int) {
	s, p, source := &l.state, l.all[index], l.seen[index]
	if s.source != p {
		if s.source, s.matched = p, s.decided; l.votes() {
			s.matched = l.Held()
		}
	}
	s.decided = max(s.decided, min(source.first, s.matched))
	if s.matched == source.held() && l.votes() {
		return // The usual poll finds nothing new.
	}
	from := max(s.matched, source.first)
	if from > s.matched && max(s.read, s.own.first) < s.decided {
		return // The user gets the decided entries before this process skips.
	}
	entries, ok := l.fetch(p, from, source.held())
	if !ok {
		return
	}
	if from > s.matched {
		l.drop(from)
		s.matched, s.decided = from, from
	}
	if entries = l.compare(entries); len(entries) > 0 || s.matched == source.held() {
		l.revoke()
	}
	l.extend(entries, source.first)
	if s.matched == source.held() {
		l.accept()
	}
}

// chunk is how many bytes one step copies, unless an entry is longer.
const chunk = 64 << 10

// fetch reads some whole entries of another process. It fails if their owner may have overwritten them
// meanwhile (trap D7).
func (l *Log) fetch(p process.ID, from, end Position) (entries []byte, ok bool) {
	if from == end {
		return nil, true
	}
	l.theirs = l.get(p, from, min(end-from, chunk, l.size/4+Header), l.theirs)
	if n := length(l.theirs); n > Position(len(l.theirs)) && n <= min(end-from, l.size) {
		l.theirs = l.get(p, from, n, l.theirs)
	}
	if Position(l.Load(p, First)) > from || l.Load(p, Promised) != l.Epoch() {
		return nil, false
	}
	n := whole(l.theirs, end-from)
	if n == 0 || from > end {
		l.err = &CorruptError{p, from}
	}
	return l.theirs[:n], l.err == nil
}

// compare passes over the entries that this log has already, and returns the others. Such an entry may be
// decided by this row's vote, so it must not leave the row for a moment (trap D8).
func (l *Log) compare(entries []byte) (rest []byte) {
	s := &l.state
	l.mine = l.get(l.id, s.matched, min(l.Held()-s.matched, Position(len(entries))), l.mine)
	for mine := l.mine; len(entries) > 0; {
		n := length(entries)
		if !bytes.HasPrefix(mine, entries[:n]) {
			break
		}
		mine, entries, s.matched = mine[n:], entries[n:], s.matched+n
	}
	return entries
}

// revoke takes back the end of this log, which the source lacks. No epoch can decide it any more.
func (l *Log) revoke() {
	if own := &l.state.own; own.held() > l.state.matched {
		own.revoked = own.received - l.state.matched
		l.Store(Revoked, uint64(own.revoked))
	}
}

// extend appends as many entries as there is room for. It drops only entries that the source has dropped.
// So the leader alone decides which processes are waited for.
func (l *Log) extend(entries []byte, dropped Position) {
	s := &l.state
	if s.matched+Position(len(entries)) > s.own.first+l.size {
		l.drop(min(dropped, s.released))
	}
	if n := whole(entries, s.own.first+l.size-s.matched); n > 0 {
		l.put(s.matched, entries[:n])
		s.matched += n
		l.hold(s.matched)
	}
}

// accept makes this row vote in its epoch. It holds all that earlier epochs may have decided (trap D9).
func (l *Log) accept() {
	if own := &l.state.own; own.accepted != own.promised {
		own.accepted = own.promised
		l.Store(Accepted, own.accepted)
	}
}

// count decides all that a majority holds in this epoch. A late counter only decides less.
func (l *Log) count() {
	if l.seen[l.self] = l.state.own; !l.votes() || l.state.decided == l.Held() {
		return
	}
	for i, r := range l.seen {
		if l.sorted[i] = 0; r.votes(l.Epoch()) {
			l.sorted[i] = r.held()
		}
	}
	l.state.decided = max(l.state.decided, min(l.Held(), l.ofMajority()))
}

// releasedByAll is the position that a majority and all awaited processes have released.
func (l *Log) releasedByAll() Position {
	free := l.state.released
	for i, p := range l.all {
		if l.sorted[i] = Position(l.Load(p, Released)); l.awaited != nil && l.awaited(p) {
			free = min(free, l.sorted[i])
		}
	}
	return min(free, l.ofMajority())
}

// ofMajority is the highest position that a majority of sorted has reached.
func (l *Log) ofMajority() Position {
	slices.Sort(l.sorted)
	return l.sorted[len(l.sorted)-process.Majority(len(l.sorted))]
}

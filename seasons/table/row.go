package table

import "paxon/process"

// Position is a place in the log: the number of bytes before it, headers included. An entry keeps its
// position under all leaders.
type Position uint64

// The counters of a row. All of them only grow.
const (
	Promised = iota // The highest epoch that the owner has seen. Raising it revokes all earlier leaders.
	Accepted        // The last epoch whose leader's log the owner has taken over.
	Received        // The bytes that were put into the ring, or skipped.
	Revoked         // The bytes that were taken back from the end, because a later leader lacks them.
	First           // The position of the oldest entry in the ring. All below it is decided.
	Released        // The position below which the owner's user needs no entry.
)

// row is the counters that describe the log of a process.
type row struct {
	promised, accepted       uint64
	received, revoked, first Position
}

// held is the end of the row's log. A row that skips raises first beyond its entries.
func (r row) held() Position { return max(r.first, r.received-r.revoked) }

// votes reports whether the row's log is a prefix of the log of the epoch's leader.
func (r row) votes(epoch uint64) bool { return r.accepted == epoch && r.promised == epoch }

// newer reports whether a new leader must prefer the row's log to another one.
func (r row) newer(other row) bool {
	return r.accepted > other.accepted || r.accepted == other.accepted && r.held() > other.held()
}

// load reads the counters of a process within one of its promises. Across a promise, the end of a new log
// could pass for a vote in the old epoch (trap D6).
func load(rows process.Rows, p process.ID) row {
	for promised := rows.Load(p, Promised); ; {
		r := row{promised: promised, accepted: rows.Load(p, Accepted)}
		r.revoked, r.received = Position(rows.Load(p, Revoked)), Position(rows.Load(p, Received))
		r.first = Position(rows.Load(p, First))
		if promised = rows.Load(p, Promised); promised == r.promised {
			return r
		}
	}
}

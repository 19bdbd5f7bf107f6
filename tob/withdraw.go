package tob

import (
	"slices"

	"paxon/tob/internal/pool"
)

// Withdraw makes room that messages behind a gap hold. A gap is a message of BroadcastAs that is neither
// delivered here nor broadcast here, while later ones of its client are. It may never come.
//
// Withdraw calls giveUp for each client with a gap, and tells it the first missing sequence. If the result is
// true, the messages behind that gap end as Full. They may be broadcast again. GiveUp must not call the TOB.
func (t *TOB) Withdraw(giveUp func(c Client, missing uint64) bool) {
	for _, q := range slices.Clone(t.pool.All) {
		if missing, found := q.Gap(t.clients); found && giveUp(q.Client, missing) {
			for _, e := range t.pool.DisownFrom(q, q.Find(missing)) {
				t.finish(e, e.First, Outcome{Status: Full})
			}
			t.intake.withdrawn(q.Client)
		}
	}
	t.callDone()
}

// Answered returns a count that grows with each outcome of a waiting broadcast, except by Withdraw. With due,
// a message of this process waits, and not behind a gap. A host that sees no growth then has found a stall.
func (t *TOB) Answered() (count uint64, due bool) {
	return t.answered.Value, slices.ContainsFunc(t.pool.All, func(q *pool.Queue) bool {
		missing, _ := q.Gap(t.clients)
		sent := q.Entries[:q.Find(missing)]
		return !q.Dubious.Value && slices.ContainsFunc(sent, func(e pool.Entry) bool { return e.Done != nil })
	})
}

package tob

import "slices"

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

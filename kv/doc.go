// Package kv defines a store of values by key, as its clients see it. Items may have a time to live (TTL).
// Any linearizable engine can replicate them.
//
//	Implements   Value (what the bytes of an item mean), Expiry (deletes items after their TTL)
//	Uses         Engine: what replicates the items; a Transactor also changes several keys at once
//	Requests     NewExpiry, Run, Assist, Changed, Kept, Remaining, RemainingUnseen, Due, Expired,
//	             Lifetimes, News, Learn, UseClocks, Mark, Overdue; Value.Encode, Value.Continuing,
//	             Value.Since, Decode
//	Indications  none: an expired item is deleted by a change of the engine, like any other
//
// Properties:
//
//	KV1 Never early   an item is deleted no sooner than its TTL after the request that set it; the process
//	                  that served the request counts the TTL from the answer
//	KV2 Agreed        an item expires for all clients at once, by a change of its register
//	KV3 Exactly it    only the lifetime that was watched expires, and no value that was put with another
//	KV4 In the end    an item expires if a process runs that has seen it, and nothing newer of its key:
//	                  at most a TTL and 1.5 s after that process saw it, once changes succeed
//	KV5 Bounded       Expiry keeps at most two entries for a key, each until the end of its TTL
//	KV6 Handed over   after Learn, KV4 holds with the time that the other process has told
//	KV7 Not renewed   a change that keeps the TTL moves its end at no process to a later time
//	KV8 Keeps up      while deletions are behind, a writer that calls Assist deletes more items than it adds
//	KV9 Dated         with UseClocks, a TTL also passes while no process runs
//
// Assumptions: the clocks of all processes run at about the right rate. With UseClocks, most of them
// agree within a second. On Linux a TTL must also pass on the raw clock, which no slew speeds up.
// Linux stops both clocks while a machine sleeps. If all machines sleep, items live longer by that time.
//
// # How an item expires
//
// The header of a value carries its TTL as a duration. Every process counts it on its own monotonic clock:
//
//   - The process where the TTL was set counts from the engine's acknowledgement. It then deletes the item
//     if that is still at the same version.
//   - Every other process counts from when it first saw the item, and waits 0.5 to 1.5 s longer. Normally
//     it finds the item deleted. If the first process has stopped since, one of the others deletes it.
//
// Until the deletion is decided, all clients see the item. Any other change of the key may find earlier, by
// Expired, that the TTL has passed at this process. It then treats the item as deleted, and one decision
// covers the deletion and the change. A read cannot just hide such an item, because another process might
// still return it, or renew it. So the read of a key that is Due is a change too, which deletes the item.
// Only a listing that meets many such items hides them, because it cannot wait for all deletions: see
// ItemLister.
//
// A copy may accept an item that is never decided, and later another one with the same version. The Mark in
// the header tells them apart. Without it the second item could expire by the time of the first.
//
// A process watches the newest version that it has seen, decided or not. Asking which one is decided would
// cost a read each time. If the newest was never decided, this process does not expire the older one. A
// process that holds or reads only the older one does.
//
// # Lifetimes
//
// A process sees an item late after a start, in an image, or as a newcomer. Its own count is then too long.
// No count is ever too short, so the earliest end that any process knows is right. Lifetimes yields the
// remaining times of one process, and Learn keeps the earlier end at another. Package kv/host connects the
// two, and saves the times for the next start. If no process knows the end, the TTL in the header counts
// again in full.
//
// A change that keeps the TTL, such as an increment, makes a new version by Value.Continuing. Its TTL is what
// remains by the count of its process. Its Mark is chosen so that Mark plus TTL stays the same. This sum is
// the ID of the lifetime. A process that sees the same ID again keeps the earlier end. So the format of
// values has no field for it, and builds that draw a Mark for each change read all values.
//
// # Dates
//
// No process can count the time during which all are stopped. So the Mark is the time of the change, if the
// clocks are known, and the ID of a lifetime is then the date of its end. Snapshots, backups and earlier
// builds keep it without knowing that. A process uses the date only for lifetimes from before its start.
//
// One wrong clock must end no item early. So a Mark is a time that most clocks have not passed, and the
// present is one that most have reached. A random Mark of an earlier build looks like a past date with a
// chance of 2 in 10^9 for each year since 2026.
package kv

// Package told makes an acceptor tell the decision instead of answering a READ or WRITE. Without it, an
// acceptor is silent about instances that it has delivered. A leader that lags then waits for two
// heartbeats, and pulls. With it, that leader catches up in one round trip.
//
//	Implements   the registers of a variant, with a reply for settled instances
//	Uses         the history of the broadcast, through its handler of PULL
//
// Properties, besides those of packages register and tob:
//
//	TD1 Told   a request for a delivered instance gets the batch of that instance, and causes no fsync
//
// The reply comes from the history, never from the copy. The value of a copy may be accepted and not
// decided: trap Q10 (docs/traps.md). A checkpoint erases the copy once the history is durable. An erased
// copy never answers as an empty one, which would let a second value be decided: trap Q14.
//
// Assumptions: none are added. If the reply is lost, or the history is busy or truncated, heartbeats make
// the proposer pull as usual.
//
// Messages (no type is new):
//
//	UPDATE   acceptor → proposer   the batches from the instance of the request on; nothing durable
//
// # Departures from the usual description
//
//   - The reply is an UPDATE, not a DECISION. The history holds batches without their duplicates, and a
//     proposer that lacks one instance usually lacks the next.
//   - An acceptor answers as usual while its decision waits for an earlier instance.
//   - An acceptor without a history (package roles) knows no decision, and tells none.
package told

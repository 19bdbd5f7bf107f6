// Package nearest is an example of a part with messages of its own. It makes the process lead that has the
// shortest round trip to a quorum, of the processes that recovered least often.
//
//	Implements   omega.Teller, and the cost by which Ω chooses (omega.Hooks)
//	Uses         seasons.OwnPart, for the messages; process.Clock
//
// Messages:
//
//	PROBE               any → all      answer this, round by round
//	PROBE with answer   any → sender   here you are
//
// Each incarnation measures 16 round trips, one after the other. From then on, its heartbeats tell its
// speed: the number of round trips in 1000 s. This never changes again, because Ω needs costs that settle.
// A process that has not told its speed yet comes last.
package nearest

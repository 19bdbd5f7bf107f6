// Package spare sends a READ or WRITE to only as many acceptors as needed. The other acceptors are spare:
// their requests are held back until a needed one fails. Seasons thrifty, hash and cheap use it.
//
//	Implements   links for the registers (Ask) and for the broadcast (SendValues); Apply installs both
//	Uses         reluctant.Net, process.Clock, and the trust list of Ω if it is omega.Sourced
//
// Properties:
//
//	SA1 Usable decision   a DECISION by reference goes only to a process that was sent that round's value
//	SA2 Widening          an operation in flight asks all acceptors after the patience, or as soon as Ω
//	                      suspects an acceptor whose answer is missing
//	SA3 Avoidance         later operations avoid an acceptor that was late or is suspected
//
// To the register, a held request is one on a slow link. So safety depends on none of these properties.
//
// The patience is Options.Retransmit.Interval, which exceeds a round trip and an fsync. A proposer always
// asks its own copy, if it has one. Next it prefers acceptors that propose or learn, because they need the
// value anyway. Then it prefers lower numbers.
//
// If no spare acceptor learns, sparing saves bandwidth, and a full link must not end that. On a host with
// Host.Ordered the patience then grows by 1 µs for each byte that the longest open WRITE sends. It also
// begins again if each awaited acceptor has answered another request.
//
// A late or suspected acceptor moves to the end of this order. The order is restored about once in
// Options.Omega.MaxTimeout, but suspected acceptors stay last. So a dead acceptor costs the patience at most
// once. A slow acceptor that sends heartbeats costs it once in each such period.
package spare

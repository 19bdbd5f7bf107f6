// Package chain passes each WRITE from follower to follower. The leader then sends a value once, so its whole
// uplink carries new values. Answers go to the leader directly.
//
//	Implements   the registers and the broadcast of a variant, with one copy of a value on each uplink
//	Uses         package reluctant, tob.Parts.Upstream, tob.Request, a clock, and the suspicions of Ω
//
// Properties: those of packages register and tob. To the registers, a passed WRITE is one on a slow link. So
// safety depends on nothing in this package.
//
// Assumptions: none are added. Speed needs followers whose links are about as wide as that of the leader.
//
// Messages:
//
//	PASS      process → the next in the route   a WRITE and the rest of its route; s-sent
//	COMING    follower → leader                 bytes of the leader arrive, so its link is slow at worst
//	GOT       follower → leader                 the WRITE has come so far; it need not be durable
//	DECIDED   process → the next in the route   a DECISION by reference, which must not overtake its value
//	BEHIND    leader → follower                 its predecessor in a new chain
//
// A hop is the link between two neighbours of a route. These rules cover silent, cut and slow followers:
//
//  1. A hop is late if it takes three times as long as the leader's for the same values, and a patience
//     more. The patience is a third of the time-out of Ω.
//  2. Only the first lateness of a hop moves one of its ends to the end of the chain. So reordering ends.
//  3. The processes behind that hop get their WRITEs along the new chain.
//  4. A WRITE that no chain brings to a quorum goes directly.
//
// A late first hop that carries bytes may show the leader's own uplink. The leader tries followers that were
// not slow yet, until the untried ones are too few for a quorum. The limit then grows while bytes arrive.
//
// A follower that is suspected, restarted or tob.Behind moves to the end. It catches up from the process
// before it, which spares the uplink of the leader. A follower that loses ground (tob.TOB.Lag) takes a
// detour: the leader sends to it directly. It returns as the head unless it is slow, or far behind.
//
// A detour takes at least a second, and each relapse doubles that, up to two minutes. The source of a
// catch-up may lag by 3 s first. On a full uplink a follower cannot catch up, so clients wait once for its
// backlog. A lag of 1.5 s then ends the detour early, unless the follower has just failed.
//
// # Limits
//
//   - A new order sends the values under way again, so the season relaxes BW2 to two copies.
//   - A new leader on a link below 6 Mbit/s tries up to half of its followers before it blames its uplink.
//   - A follower pulls a value that needs more than about 0.4 s for each hop before it, and gets it twice.
//   - A follower with more than 6 s of lag stays on its detour. It gains only while the uplink has room.
//   - The source of a catch-up may itself lag behind a thin uplink. Its return can make clients wait for
//     about 7 s. With heartbeats of 5 ms or less, such a source takes no detour during the catch-up.
//   - A first follower with a thin downlink or a slow processor sets the rate, down to a third of the uplink.
//   - On full TCP links the last follower falls behind slowly. That costs a short detour about once a minute.
//   - A cut between the two followers of three leaves the default's rate.
//
// # Departures from chain replication
//
//   - A quorum decides, so no client waits for the end of the chain, and no master repairs it.
//   - READs and short values go directly. A hop would cost them more time than their copies do.
package chain

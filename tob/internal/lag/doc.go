// Package lag judges how far one process is behind another one, and when the leader rests so that a voter
// catches up. It sends nothing and reads no clock. Package tob gives it the numbers of each regular
// Heartbeat, and acts on the answers. A lag is mostly counted in heartbeats or in bytes, because one instance
// may be a million times as long as another.
//
//	question                                        answer           states
//	Does this process take part in new instances?   Own.Pace         Behind, Trailing, Abreast
//	Does a peer?                                    Peer.Pace        Behind, Abreast
//	Does the lag of a peer grow?                    Peer.Lag
//	How should the leader rest for a peer?          Peer.Rest        caughtUp, returned, moving
//	Must the leader's next batch wait?              Throttle         off, idle, working, draining, resting
//	Is it time to pull from a peer that is ahead?   Stall            Missing, Overdue
package lag

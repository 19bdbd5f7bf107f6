// Package stubborn is an example of retransmission of one's own: the plain module of Fig. 11. It repeats each
// message until the receiver acknowledges it.
//
//	Implements   retransmit.Module
//	Uses         process.Net[retransmit.Packet], process.Clock
//
// The module repeats a message that still waits in a full link, so its season declares seasons.NoPipes.
package stubborn

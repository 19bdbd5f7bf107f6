// Package stubborn is an example of retransmission of one's own: the plain module of Fig. 11. It repeats each
// message until the receiver acknowledges it.
//
//	Implements   retransmit.Module
//	Uses         process.Net[retransmit.Packet], process.Clock
//
// The links below the module lose a repetition whose earlier copy is on its way: see retransmit.WithPipes.
package stubborn

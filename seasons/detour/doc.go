// Package detour lets a season choose the way that WRITEs, their acknowledgements and DECISIONs take. Paxos
// sends each of these to one process at a time. A Route gets each once, with all its receivers.
//
//	Implements   the links of Variant.Registers and Variant.Broadcast, by Apply
//	Uses         Route, which the season implements; retransmit/reluctant; the suspicions of Ω
//	Requests     Ends.Write, Ends.Ack and Ends.Decision, when a message has reached its receiver
//
// A route may lose, repeat and delay messages, as any link may. It needs no timer: if a WRITE has no quorum
// after one to two time-outs of Ω, the leader sends it directly, and gets its answers directly. A route must
// not change a message or its sender. READs, refusals, DECISIONs with a value, and all messages to suspected
// processes go directly.
//
// The season takes seasons.AskingAll. Package examples/relays has a whole one.
package detour

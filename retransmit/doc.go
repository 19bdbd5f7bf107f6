// Package retransmit is the retransmission module (§5.1, Fig. 11). Links may lose messages. This
// package adds s-send, which sends a message again and again until the receiver has acknowledged it,
// and drops duplicates at the receiver.
//
//	Implements   Module by Links, and Net for each part: s-send with cancel, beside the plain send
//	Uses         process.Net[Packet], process.Clock
//	Requests     SSend(to, m), Cancel(ticket), Send(to, m), Receive(from, packet), Reconnected(p)
//	Indications  the receive and restarted that were given to Links.Deliver
//
// Properties:
//
//	RT1 No creation          a message that is s-received was s-sent, by the process it came from
//	RT2 Finite duplication   each incarnation s-receives a message at most once
//	RT3 Stubborn delivery    if p s-sends m to q, p does not crash or cancel m, and q is correct,
//	                         then q s-receives m
//	RT4 Bounded              at most Config.Window messages wait for one peer; SSend panics beyond, so
//	                         parts must cancel what they no longer need
//	RT5 Growing              a process has a link as soon as it is among All of the links below
//	RT6 Once on a pipe       on a link that keeps the order of packets (Links.Order), no copy of a message
//	                         is sent while an earlier one is on its way
//
// Messages may arrive in another order than they were sent.
//
// Assumptions: links as in process.Net. The clock only decides when messages are sent again.
//
// Fig. 11, line by line: s-send keeps the message (lines 4–6) and sends it (7–9); to the process itself
// it goes directly (10–11). An ACK erases it (13–15). Any other message is s-received and acknowledged
// (16–17). The task retransmit (18–21) is the timer of a peer.
//
// # Departures from the paper
//
// Most of them bound memory or save packets. Without them, a peer that is down would make the others
// keep and send every message since it went down (trap 7 in docs/traps.md).
//
//   - Messages are numbered, from 1 for each pair of a sender's incarnation and a receiver. One number
//     acknowledges all messages up to it. It travels with any packet that goes back, or after
//     Config.AckDelay in a packet of its own.
//   - The time between attempts grows.
//   - On a link that keeps the order of packets, a short probe precedes each attempt (pipe.go).
//   - A message can be cancelled. It is not sent any more, and Packet.Base tells the receiver not to
//     wait for it.
//   - The receiver may reject a message. It is then not acknowledged, and comes again.
//   - A message that a process has s-sent to itself and rejects comes again after Config.Interval, until
//     it is accepted or cancelled. The rejection of more than Config.Window such messages panics.
//
// An acknowledgement says that a message was handed to its part, not that its effects are durable. A
// peer can acknowledge a message, crash and forget it. The parts are told of a restart, and send again
// what is still unanswered.
package retransmit

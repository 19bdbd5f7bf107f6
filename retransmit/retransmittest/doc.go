// Package retransmittest is the conformance suite of retransmission. It reports each property of
// package retransmit that links do not hold.
//
//	Implements   Run for go test, Check for any other program, Rig for a sim.Session
//	Uses         conformance.Assumptions, sim.Storm, explore
//
// Properties:
//
//	RT1 No creation          as in package retransmit
//	RT2 Finite duplication   as there, for messages that are s-sent
//	RT3 Stubborn delivery    as there; a message that the receiver has rejected comes again
//	RT4 Bounded              a message that was s-received does not wait any more, and is not sent again
//	Cancel                   a cancelled message does not wait any more, and is not sent again
//	Restarted                a process is told of the last crash of each other process, and of no crash
//	                         that did not happen
//	Non-triviality           on links without faults, plain sends arrive
//	Hygiene: silent          the constructor sends nothing
//	Hygiene: asynchronous    nothing is received before Send or SSend has returned
//	Hygiene: no panic        no order of packets, timers, calls and crashes makes the links panic
//	Hygiene: deterministic   the same seed gives the same trace, byte for byte
//
// Some properties say that something happens in the end. That is within Bound of virtual time after the
// last fault. Packets then take up to a millisecond.
//
// # Layers
//
//	script       a few scenarios, such as a link that is cut for long, or a message that is rejected
//	exhaustive   all runs of two processes in which timers fire a few times, at any time. Links lose,
//	             duplicate and reorder packets. One search has a cancelled message, one a rejected
//	             message, and one a crash and a recovery.
//	seeds        random messages, cancellations and rejections, under random faults
//	hygiene      the rest
//
// In exhaustive, the suite adds to each packet what its sender has received. So it sees if a message
// stops waiting before it was received. It also demands that each of these happens in some run: a
// message is sent again, a received message stops waiting, a plain send arrives, a restart is reported.
// The search tells states apart by the fields of the links. It does not see variables that a function
// has captured, and may miss states that differ only in them.
//
// Some scripts s-send several messages with one content. Each of them must be received.
//
// The suite rejects no message that a process has sent to itself: links of your own need not repeat it.
package retransmittest

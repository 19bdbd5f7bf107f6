// Package client is the Go client of the HTTP API: it broadcasts messages through a running process, and
// reads what the process delivers. A call shares no memory with its caller, except where docs/ownership.md
// says so.
//
//	Implements   Client, Stream; Group, for a reader with several processes;
//	             Quorum, for a cluster in which processes may lie
//	Uses         the HTTP API of a process (package node/api), tob for names and positions
//	Requests     New, NewWith, Pinned; NewClient, Broadcast, BroadcastAs, BroadcastSigned, Stream,
//	             Deliveries, DeliveryBatches; Status, Healthy, Ready, LogLevel, SetLogLevel; Call and Do for
//	             any route
//	Indications  answers of a Stream, in the order of delivery
//
// Properties:
//
//	CL1 Once    a message with a client and a sequence is delivered at most once, however often and to
//	            whichever processes it is sent
//	CL2 Order   the messages of one client are delivered in the order of their sequences
//	CL3 Bound   a Stream has a bounded number of requests, each with buffers of 64 KiB, and holds the
//	            message that is being sent and, behind a proxy, some 65,536 runs of answers; while the
//	            process accepts no more, Send waits
//	CL4 True    a Quorum returns only positions, deliveries and refusals that a correct process has answered
//	CL5 Live    liars that answer anything, or nothing, do not hold up a Quorum
//	CL6 Same    a Client yields deliveries of one cluster; so do Clients with one Pin, and one call of
//	            a Quorum
//	CL7 Move    a Group leaves a process that fails, is frozen or is cut off, if another one does better
//	CL8 Whole   deliveries and the answers of a Stream end with an error if they were cut, also by a proxy
//	CL9 Latest  deliveries that end without an error have all that was acknowledged before the call
//
// Assumptions: the process of a Client implements the API. So do all processes of a Quorum but its liars.
//
// A Client never sends a message again by itself. After an *UnreachableError the message may have been
// delivered. The caller can send it again, with the same client and sequence, to that process or another.
package client

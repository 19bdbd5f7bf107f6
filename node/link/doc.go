// Package link connects a process with the others of its cluster, and carries packets between them over TCP.
//
// Its user gives the addresses of the peers, and a function that receives packets. The links connect,
// reconnect, and make sure that both sides belong together. They do not retransmit: package retransmit does.
//
//	Implements   fair-lossy links (§2.2) between the processes of a cluster, for the host
//	Uses         wire.Codec; TCP, Unix sockets or another Network
//	Requests     Listen(config), Send(to, packet), SendDelayed(to, packet), Flush(), Add(p, address),
//	             StopDialing(p), Dial(ctx, to), Knows(p, feature), Recheck(), Stats(), Addr(), Close()
//	Indications  Config.Receive(from, packets), Config.Connected(p), Config.Stream(from, conn)
//
// Properties:
//
//	LK1 No creation   a packet received from p was sent by the process that greeted as p: TCP keeps it
//	                  intact, and a frame that cannot be decoded closes the connection
//	LK2 No doubling   a packet is received at most once
//	LK3 Fair loss     a packet is lost only if there is no connection, if the connection breaks, if
//	                  Limits.OutBytes are waiting, or by LK6; packets that are not written are counted
//	LK4 One cluster   two processes talk only if they belong together (see Greetings); otherwise both log
//	                  the reason, whichever of them dials
//	LK5 Bounded       per peer Limits.OutBytes to send, one frame to receive and 4 streams; for strangers
//	                  Limits.Greetings connections of at most 8 KiB each, or a handshake of TLS
//	LK6 Two builds    processes talk although one lacks added types of message (wire.Added); packets of
//	                  such a type are dropped and counted, and the connection stays
//	LK7 Wary          with Config.Wary, a peer greets at most 10 times a second; Receive gets at most 128
//	                  packets; a packet keeps at most twice its frame, and Limits.MaxFrame for its lists;
//	                  a packet that is too large to send is dropped
//	LK8 Found         two peers connect if either has a right address of the other one, and both have
//	                  their own in Config.Peers; no new address ends a connection
//	LK9 Redialled     on Linux, a peer is dialled anew if its kernel answers nothing on the connection for
//	                  2.5 s; a paused peer and a full link that moves keep their connection
//
// Assumptions: the network does not forge, or the Network has TLS (package secure). Without TLS, a program
// that can connect and knows the cluster's name passes for a process. Receive returns, at the latest when the
// host closes down.
//
// # The two connections of a pair
//
//	                  ┌── p1 dials: greetings, then packets both ways ──►┐
//	p1 (lower number) ┤                                                  ├ p2 (higher number)
//	                  └◄─ p2 dials: greetings, then nothing ─────────────┘
//
// Packets in both directions share a connection, so that TCP acknowledges a packet along with the answer to
// it. The other connection only shows that p2 runs. When p2 is back after a crash, p1 hears it at once and
// dials, instead of waiting for its back-off to pass. If a process has dialled several times, its newest
// connection with a complete greeting counts.
//
// # Streams
//
// A stream is a further connection to a peer's port, for bulk data that must not delay packets. Dial makes
// one, and the peer's Config.Stream serves it. It begins with the same greeting and checks. It neither
// replaces nor wakes the two connections of the pair.
//
// Below this comment, doc.go tells the life of a peer, what is sent when, what greetings compare, and the
// bytes.
package link

// # The life of a peer
//
//	          both agree                      it breaks
//	dialing ────────────► dialled ────────────────────────────────────► idle
//	 ▲   │                                                              ▲  │
//	 │   └────────────── unreachable, refused or too slow ──────────────┘  │
//	 └────────────── the back-off has passed, or the peer greets ──────────┘
//
// An attempt tries each address that is known of the peer: that of Add, that of Config.Peers, the one that
// has last answered, and those in the peer's own greeting. So two processes meet if either knows where the
// other one is. With Config.Wary, a greeting gives no address.
//
// Peers can be added, and get another address, at any time. A peer that has left the cluster becomes passive
// (StopDialing): then only its greeting leads from idle to dialing. It is not forgotten, because it may have
// been down and not know yet that it was removed.
//
// # What is sent when
//
//	Send          at the next Flush, which the host calls at the end of each iteration of its event
//	              loop: one write for each peer. At once if 128 KiB are queued, so that the peer reads
//	              them while the next packets are made. FlushInOrder also says which peer comes first.
//	SendDelayed   with the next packet to the peer, or after Config.MaxDelay (500 µs). It saves a write
//	              for a packet that no process waits for.
//
// The event loop writes what the socket takes without blocking, which wakes no goroutine. The peer's writer
// goroutine writes the rest. Values of 2 KiB and more are written from where they are, without a copy.
//
// With TLS the event loop encrypts up to 64 KiB into memory, and writes that in the same way. The writer
// goroutine encrypts larger writes. So TLS never waits for a socket on the event loop.
//
// A reader takes everything that has arrived in one call, and passes all complete packets to Receive
// together. Values of 1 KiB and more stay in the buffer that they were read into. While Receive blocks,
// nothing more is read from that peer, and TCP stops the sender.
//
// # Greetings
//
// The listener is the side that was dialled.
//
//	both       handshake      only with TLS; then the listener sends one byte, if it accepts the certificate
//	dialer     hello          cluster, variant, fingerprint of the message types, own and expected
//	                          number, incarnation, directory
//	listener   answer         incarnation and directory, or why it refuses
//	dialer     Introduction   members, shared disks, and what it knows of the listener's last start;
//	                          version, features and added types of its build
//	listener   Introduction   the same of the dialer, or why it refuses
//	dialer     agreement      or an Introduction that says why it refuses
//
// The two processes talk if all of these hold:
//
//   - Both use TLS, or neither does. With TLS, each certificate names the process that its side greets as.
//   - Cluster, variant and fingerprint are the same. The fingerprint covers the messages that only this
//     variant has, and a refusal lists these.
//   - The dialer has reached the process that it expects, and is one of that process's peers. Config.Admit
//     can make it one.
//   - An added type that both know has the same fields.
//   - Each has the features of the other one's Config.Require.
//   - Config.Recognize accepts the other side's directory, and Config.Judge its Introduction.
//
// Otherwise neither sends packets, and the dialer tries again after its back-off. Stats has the reason, too.
// A process that is refused for its directory learns that by Config.Disowned, and a removed one by
// Config.Removed.
//
// # The bytes
//
//	greeting   "PAXON", version (1 byte), length of the body (2 bytes), body
//	           version 3: a hello, answer or agreement (wire.Codec); version 4: an Introduction (JSON)
//	           version 5: the hello of a stream
//	frame      length of the packet (4 bytes), packet (wire.Codec.AppendPacket)
//
// Integers are big-endian. After the greetings both sides send frames only, or any bytes on a stream.

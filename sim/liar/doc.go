// Package liar makes a process of a Byzantine variant lie, on any host. A Forger stands between the links and
// the real parts. It drops and rewrites their messages, and sends its own. It has the key of its process and
// the messages that it has seen, so it can say all that a real attacker could.
//
//	Implements   seasons.Tap: Forger, by New
//	Uses         process.Net[retransmit.Packet], process.Signer, process.Clock
//	Requests     Tell(plan), Substitute(to, payload); Variant for a process that lies by itself
//
// The package keeps the laws of the protocol packages. A Plan and the messages that arrive determine a lie,
// so a simulated run replays. The memory of a Forger is bounded.
package liar

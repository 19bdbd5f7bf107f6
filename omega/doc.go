// Package omega is the failure detector Ω (Appendix B, Fig. 28). At each process it names one process
// that it trusts, and after some time all name the same correct one. Paxos needs this to make progress:
// two leaders that compete can abort each other for ever. Safety never depends on it.
//
// Every process sends heartbeats while its storage works. A process that has been silent for its time-out
// is suspected. Of the others, the one that has recovered least often is trusted, and of several such
// processes the first. So a process that crashes again and again ends up behind every correct one.
//
//	Implements   Omega and Part, by New
//	Uses         process.Net[Heartbeat] (plain sends, which may be lost), process.Clock
//	Requests     Start(), Trusted(), Receive(from, heartbeat), Arriving(from)
//	Indications  Hooks.Changed, Hooks.Heard
//
// Properties:
//
//	OM1 Eventual leadership   there is a time after which every correct process trusts the same
//	                          correct process, for ever
//	OM2 No leader that lags   with Hooks.Trails or Config.Lag, a process that comes back behind a fit one is
//	                          not trusted before it has caught up; an exception is Config.Alone
//
// Assumptions, from some time on: heartbeats between correct processes arrive within a bound below
// Config.MaxTimeout, and a majority is correct. With Hooks.Enough, the correct processes are enough for
// its rule. With Config.Alone, one correct process is.
//
// Messages:
//
//	HEARTBEAT   any → all others   I am up; how often each process has recovered; which processes I hear;
//	                               how far my broadcast is; and what other parts add (Hooks.WithTeller)
//
// figure.go is Fig. 28 in its order, and docs/text.md goes through it.
//
// Package omega/failover is a part around the Detector. It replaces a failed leader before the time-out.
//
// # Departures from the paper
//
// The traps are those of docs/traps.md.
//
//   - Trap 2, a lost RECOVERED: the figure announces a recovery by one message. If that is lost, a
//     process that crashes again and again looks like a stable one. Here every heartbeat carries its
//     sender's incarnation as its epoch, the number of its starts.
//   - Trap 3, a leader that cannot work: in the figure, a process whose disk hangs still sends
//     heartbeats. So does one that hears no other. It leads, and decides nothing. Here only a fit process
//     leads. Its storage makes progress, and a majority hears it (or the processes that Hooks.Enough
//     asks for). Heartbeats name the processes that their sender hears, so each process knows who hears
//     it.
//   - A process that lags behind one that it is in touch with is not fit either (fit.go). In the figure, a
//     process that was cut off leads as soon as it is back, because it has the lowest epoch. All broadcasts
//     then wait until it has caught up.
//   - With flexible quorums, a leader that has finished phase 1 needs only a write quorum to go on. It stays
//     although it is not fit, until a fit process takes over (incumbent.go).
//   - A time-out grows only if the suspected process turns out not to have crashed, and up to a bound.
//   - Heartbeats may wait behind long packets. So their bytes prolong the time-out, up to a bound.
//   - With Config.OrderlyStart, a process waits at its start for the process that ranks first. Otherwise
//     each would trust itself until it hears that the others are fit.
//   - Of the processes with the lowest epoch, the figure trusts the first. With Hooks.Cost it is the
//     one of least cost, such as the nearest. Processes can tell each other their costs with their
//     heartbeats (Hooks.WithTeller).
//
// OM1 holds although lagging processes do not lead. Of the processes that hear each other, the one that
// has delivered most lags behind none, and so is fit. While no process leads, nothing new is decided, and
// the others catch up.
//
// A leader goes on although a follower has delivered more: that follower only was faster for a moment, and
// leadership would go to and fro. The leader compares itself with a process only when the two get in touch.
// That is when it may have been cut off.
//
// With Config.Alone, a process that was cut off has trusted itself all the while. When it is back, the
// others trust it for a few heartbeats: until it has heard how far they are.
package omega

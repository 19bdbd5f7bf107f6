// Package winter is the season without stable storage (§6.1): processes keep their promises and values in
// memory, so that no decision waits for a disk.
//
//	Implements   the quorum rule of Fig. 15, for register.Config
//	Uses         register.Array, omega.Part: those of the variant
//
// In plain Paxos a copy (an acceptor; package register explains these words) makes its promise durable
// before it answers. Here a process that crashes loses its promises and values.
//
// A process is faulty if it crashes for good, or crashes and restarts for ever. Of n processes at most n_f
// may be faulty, and more than n_f must never crash. The others may crash and restart some times. The
// variant winter=2 has n_f = 2. Plain winter takes the largest n_f possible, which is less than half of n.
//
// # What it changes
//
//   - The copies of a restarted process are silent: they answer no READ and no WRITE, until an edit.
//   - Each process keeps R, the set of processes that it knows to have restarted. Every packet tells the
//     incarnation of its sender: how often it has started. An operation waits for max(n_f + 1, n − n_f −
//     |R|) processes outside R, and not for a majority.
//   - When R grows during an operation, the operation starts a new attempt. It asks all processes again,
//     and answers to earlier attempts do not count.
//   - A restarted process fetches all that was delivered from the others, from instance 1 on (Fig. 16). So
//     every process keeps its whole history. Elsewhere a process drops instances that all others report as
//     durable; here no process reports any. A single process keeps its history for itself: it may add
//     members, and then restart.
//
// A restarted process proposes and leads as before. It needs the copies of the others for that, not its
// own. As elsewhere, a leader must be heard by a majority. Where Ω asks who takes part (omega.Hooks.Behind),
// as on real machines, that majority must also reach the threshold. No copy gets its state back after a
// restart.
//
// # A second life
//
// Each new configuration names the incarnations that are known by then (tob.Configuration.Life). A process
// counts for an instance in the incarnation that the configuration of the instance names. It is in R once a
// later one is known. So any edit makes the restarted processes copies again, even an empty one. In package
// node, a restarted process asks for that edit by itself.
//
// The earlier incarnations had ended before the configuration was decided, and its instances begin only after
// that. So a revived copy has lost nothing of them, and the proof holds for each configuration by itself. The
// bounds on crashes begin anew when the edit returns: n − n_f members have delivered all earlier instances by
// then.
//
// A restarted process may get a request before it knows the configuration of the instance. It stores the
// request, and rejects it. The request comes again, and is answered once the process knows that it counts.
//
// # Why it is safe
//
// Any two quorums share a process that has not restarted in between, however many processes crash. So a
// later read finds each committed write in a copy that remembers it, as in plain Paxos. The proof is in
// threshold.go. An example there shows why a new attempt is needed.
//
// A restarted copy must not answer, because it has forgotten its promises. Say it promised round 5 to a
// reader that found nothing. After a restart it would accept a write of round 3. That value could be
// decided, and then the one of round 5 as well. Nor may it refuse everything, as in the figure. One refusal
// aborts an operation, so all operations would abort for ever (trap 10, docs/traps.md).
//
// A restarted proposer never uses a round again, because its incarnation is a part of each round (trap 1).
// The incarnation is the one thing that must survive a crash (trap 11). It comes from the host: 1 for the
// first start of a process, and for each later start a larger number than all before. Package node writes
// it to a file at each start, before the first message.
//
// # Decisions by reference
//
// A leader announces a decision by its instance and round, without the value. A process that accepted a
// value in that round, or in a later one, finds the decision in its own copy. This is why a silent copy
// still stores what is written.
//
// # Properties
//
// Those of package register, however many processes crash. The bound n_f matters for progress alone: within
// it, enough processes answer each operation in the end.
//
// # Departures from the paper
//
//   - A restarted copy is silent. The figure sets its rounds to infinity, so that it refuses everything.
//   - Every packet has the incarnation of its sender, where the figure has a message RECOVERED. So a
//     process learns of a restart before it reads the first packet of the new incarnation.
//   - The paper has no second life.
//   - The first refusal ends an operation (package register).
package winter

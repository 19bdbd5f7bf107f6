// Package caspaxos is CASPaxos (Rystsov): for each key a register, which clients change by functions of its
// state. There is no log and no leader. A change reads the round-based register of package register,
// applies the function, and writes the result. Begin with docs/caspaxos.md.
//
//	Implements   CASPaxos, by New; Process, by Build, on the registers of a variant
//	Uses         retransmit.Net[Message], a register.Array for each key, process.Disk[Cell] and
//	             process.Disk[Standing]; process.Clock and process.Rand, only to wait
//	Requests     Change(key, f), Read(key), List(place), Edit(edit), Reconfigure(target),
//	             ReconfigureProposers(proposers), Receive, Restarted
//	Indications  done of each; Watch, for states that a copy accepts; Configured, for configurations;
//	             Unearned, for a vote that is refused
//
// Words:
//
//	round      the paper's ballot: a number, a process and a turn, compared in this order
//	turn       counts the operations of a process. No turn is used twice, not even after a crash.
//	copy       what an acceptor holds of a register: its promise, and what it has accepted last
//	tombstone  the state of a key that was deleted, until it is collected (garbage-collected)
//	age        counts the collections in which a proposer has taken part
//	floor      the number of a round. A proposer uses only rounds above its own floor, and those of its
//	           configuration. For registers that it does not hold, an acceptor refuses rounds up to its
//	           floor.
//	hole       a state that an acceptor has missed, and that another one holds
//	descendant a state that was made from another one, by one or more changes
//	epoch      the number of a configuration, which says who proposes, and what the quorums are
//
// Properties, for each key:
//
//	Theorem 1        of any two changes that were acknowledged, one is a descendant of the other
//	Exactly once     an acknowledged change is in the states that follow once, and any other at most once
//	Linearizability  changes and reads take effect one by one, between call and return
//	Removal          a register is removed only while it holds a tombstone, and nothing from before the
//	                 deletion comes back
//	Progress         with a correct quorum for each phase, every change of a proposer that does not crash is
//	                 acknowledged. Rivals take turns: see claim.go.
//	Wholeness        once changes and faults end, all acceptors come to hold the same value, or none does
//
// Assumptions: those of the registers. Each variant offers something else:
//
//	paxos, spring       everything, because they have stable storage
//	crash-stop, winter  Change and Read. Ages and configurations would not survive a crash, so nothing is
//	                    collected, listed or filled, and the membership does not change.
//	summer              Change and Read. Its registers have numbers, so keys share them: see shared.go.
//	fall                nothing. Its permission is for the next instance of a sequence, and there is none.
//
// Below this comment, doc.go explains each mechanism, and lists the messages.
package caspaxos

// # One round trip (§2.2.1)
//
// Rounds with the same number and process differ only in their turn, so no other process has a round
// between them. So if a quorum has promised (7, p1, turn 1), p1 need not prepare (7, p1, turn 2). If
// another process has prepared a higher round at a quorum since, the accept is refused. A proposer keeps
// the state that it has written last, and sends the next change as an accept alone, in the next turn. It
// prepares again after a refusal, a collection of the key, a new configuration, or a new age. The paper
// sends the next prepare with each accept instead.
//
// # Exactly once
//
// An accept that was refused may take effect all the same, if another proposer reads it. The paper does not
// say how to try again; to apply f again could apply it twice. So each state has a mark for each process:
// the turn of its last change in that state. It tells a proposer whether its attempt took effect: see
// attempt.
//
// # Collection (§3.1)
//
// A deletion leaves a tombstone. Many are collected together, in the paper's four steps:
//
//	(a) x → x for each key, accepted by all acceptors
//	(b) all proposers drop their caches of the keys, raise their floor to the tombstones', and get older
//	(c) all acceptors refuse proposers that are younger than in (b)
//	(d) all acceptors remove the registers that still hold just that tombstone, by its round
//
// Two things are added. A copy that has promised a later round is not removed, because the promise would be
// lost. And acceptors have a floor, too, for registers that they do not hold. So they also refuse a new
// proposer that has not taken part in (b).
//
// A copy with only a promise is collected likewise. A key that has got a value meanwhile is left out: see
// sieve.go and glance.go.
//
// # Membership (§2.3)
//
// The configurations are the states of a register, one after the other, so each epoch has one
// configuration. The newest says what must be done next, and any proposer goes on with it: see driver.go.
//
//   - Messages carry their epoch. Acceptors refuse earlier ones, and answer with their configuration.
//   - A configuration is in force once it is durable at quorums of its own, and at one process at least of
//     each quorum of the one before. No process that is down must be reached; the paper connects to each
//     proposer.
//   - Configurations that follow each other can be in force together (Configuration.Next,
//     TestEveryStepMeets).
//   - The rounds of epoch e are above those of epoch e − 2 and all earlier ones (Configuration.Floor).
//   - Before the next step, all acknowledged values must be at the accept quorums of the present one
//     (Configuration.Valid). For this, a proposer rewrites every key by x → x, or a new acceptor copies
//     the registers of a prepare quorum.
//   - A new acceptor votes only on the storage that has finished that copy: see vote.go.
//   - A founder whose settings no longer name it votes only on a storage that was a voter's: see founder.go.
//   - An Edit is applied to the newest configuration, exactly once. Of two at the same time, none undoes
//     the other.
//   - Proposers can change alone (§2.3.4), in one step. A process that was no proposer for a while gives up
//     what it had begun, because marks may have been collected without it (Configuration.Newcomers).
//
// # Holes
//
// A change needs only a quorum, so an acceptor that is down or cut off misses it. Each acceptor therefore
// compares hashes of its copies with those of the others now and then, and copies the newer states. No
// quorum waits for that: see fill.go.
//
// # Messages
//
// Most are s-sent. Stale, Younger, Collect, Glance, Glanced, Compare and Sums are sent once, as are the
// Install and Behind that a process repeats now and then. The last column is what must be durable before.
//
//	Ask         proposer → copy       prepare, or accept
//	Answer      copy → proposer       the answer of package register       as that says
//	Look        proposer → copy       asks what it holds, without a promise
//	Seen        copy → proposer       what it holds                        the copy
//	Stale       any → any             a newer configuration than the message's
//	Behind      any → any             asks for a newer configuration
//	Younger     copy → proposer       the age that it needs
//	Install     driver → any          a configuration to take over
//	Installed   any → driver          it was taken over                    the configuration
//	Pull        any → copy            asks for a page of copies, or of keys
//	Page        copy → any            the page
//	Catch       driver → learner      asks for a Caught
//	Caught      learner → driver      it has copied a prepare quorum       its copies, and Joined
//	Collect     copy → proposer       asks it to collect; if no proposer holds copies
//	Glance      collector → copy      asks which of many keys need a Look
//	Glanced     copy → collector      those keys
//	Advance     collector → proposer  step (b)
//	Advanced    proposer → collector  done                                 age and floor
//	Forbid      collector → copy      step (c)
//	Forbidden   copy → collector      done                                 ages and floor
//	Remove      collector → copy      step (d)
//	Removed     copy → collector      done                                 the removal
//	Compare     copy → copy           asks for Sums
//	Sums        copy → copy           a hash of each group of keys
//	Differ      copy → copy           asks for a Page of the keys whose hashes differ
//	Fetch       copy → copy           asks for a Page with the states of some keys

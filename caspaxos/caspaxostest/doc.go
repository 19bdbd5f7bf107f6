// Package caspaxostest is the conformance suite of CASPaxos as a whole. It tells which properties of package
// caspaxos do not hold for the processes that a Factory makes.
//
//	Implements   Run, Check, Hunt, Cover
//	Uses         sim.Storm, history/keys (Porcupine), conformance.Assumptions
//
// Properties, for each key where not said otherwise:
//
//	Theorem 1        of any two states that callers were told, one is a descendant of the other
//	Exactly once     the states that follow contain an acknowledged change once, and another
//	                 change at most once
//	Linearizability  there is an order of all calls that agrees with their answers, versions too
//	Removal          after an acknowledged deletion nothing from before it is shown or built on
//	Ballots          all that copies accept in one round is one state
//	Progress         once the faults are over, every process that is up answers its callers
//	Collection       in the end no acceptor holds more than what exists, and the configuration
//	Wholeness        in the end all acceptors hold the same value, or none does, unless Limits.Fill is 0
//	Membership       in the end every membership change has ended as it was asked for, and has undone
//	                 no other; the proposers of the configuration propose, and no other process
//	Listing          in the end a list has every key that exists once, and no other key that is sure
//	Storage          a process puts no record below those that it has dropped
//	Non-triviality   a process refuses a call only if it was no proposer in some configuration since
//	Hygiene: ...     done is called at most once, never before the call returns, never after a
//	                 crash; one seed determines a run; nothing panics
//
// "Then" is within Bound of virtual time. A change function of the suite gives each state a name, and notes
// from which state it was made. So the suite knows the lineage of all states but tombstones, which have only
// a version. Where a tombstone leaves open from which state it was made, Exactly once is not judged.
//
// The suite has these layers:
//
//	script       stories of messages that come late or not at all, of slow disks and of crashes
//	exhaustive   all runs of three small stories in which one message is late, lost, or comes with a
//	             crash; then those with two such messages, up to Assumptions.Schedules
//	seeds        runs in which a seed determines faults, limits, quorums, calls and changes of membership
//	progress     failures of seeds that are about what must happen in the end
//	hygiene      one run, done twice
//
// A random run begins with 1 to 5 acceptors, and with at most Assumptions.Processes. It may have two further
// processes. A higher Assumptions.Processes gives the same runs as 5.
//
// Each process draws its waits from a stream of its own, so that other choices of a run do not change them.
// In half of the runs all processes share one stream, so that their waits coincide.
//
// Package internal/killboard/brokencaspaxos has what the suite must catch.
package caspaxostest

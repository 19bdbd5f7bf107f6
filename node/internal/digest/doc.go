// Package digest finds out whether two processes have delivered the same messages at the same positions, and
// have the same configuration. It has no goroutine, clock or I/O.
//
//	Implements   the comparison of orders, for package order
//	Requests     Ledger: Add, Prepend, Stored, Load; Comparison: Report, Hear, With, Outvoted;
//	             Configurations: Hear, With, Outvoted
//
// Properties:
//
//	DG1 No false alarm   processes with equal batches find no difference, whichever instances each one has
//	DG2 Found            processes that exchange reports find the first interval between two common marks in
//	                     which their batches differ, also if they are never at the same instance
//	DG3 Outvoted         a process is outvoted only by a majority of the members that agree with each other
//	                     on an interval, and that have each found a difference themselves
//	DG4 Bounded          a Ledger takes at most 256 KiB, and a report has at most maxMarks marks
//	DG5 Configured       processes find that their configurations differ once both have passed the first
//	                     instance of the later one; a process that only lags is no difference
//	DG6 Stored           a loaded Ledger goes on as the stored one would, or is empty
//
// Assumptions: a change of a batch changes its 64-bit xxh3. That holds against bugs, and not against liars.
//
// Messages, which may be lost:
//
//	REPORT       any → any   my running sum at some instances that we both have
//	CONFIGURED   any → any   my newest configuration, and the instances at which it was the newest
//
// Each instance has a hash, and a Ledger adds them up. A mark is the running sum before an instance. Two
// processes begin their sums at different instances, so only the difference between two marks is compared. It
// is the digest of the interval between them. Here p1 and p2 differ in instance 21:
//
//	p1 → p2   marks 1 16 32 40             p2 finds that 16 to 31 differ
//	p2 → p1   differs 16 to 31
//	p1 → p2   marks 1 16 17 18 … 32 40     p2 finds that 21 differs
//
// Each report spans all instances that both have. So a lost report or a restart leaves no gap.
//
// Package order saves the Ledger in the file digests after each 64 MiB of history. A start hashes only the
// rest, in the background at 32 MiB a second. Meanwhile the process compares only newer instances. If the
// file is missing or damaged, or does not fit the history, the start hashes the whole history again.
package digest

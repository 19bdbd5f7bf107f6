// Package nodetest runs a cluster within a test. It is for applications of package node, and for variants of
// one's own. The processes are those of node.Open. Their links and disks are in memory, and method calls
// cause faults.
//
//	Uses       node, node/storage, node/disks; vfs.MemFS for the disks
//	Requests   New(t, config); Kill, PowerFailure, Stop, Start, TryStart; Cut, Isolate, Delay, Limit, Heal;
//	           LimitDisk, DelayFsyncs, StallDisk, ResumeDisk, FailDisk, Files; Broadcast, Carried, Written;
//	           AwaitLeader, AwaitDelivered, AwaitEnd, Eventually
//
// Properties:
//
//	NT1 Real processes   everything above the operating system is the code that runs in production
//	NT2 Faults in force  a fault has taken effect when its call returns
//	NT3 Nothing left     after the test no goroutine, file or port is left, except for the memory of a
//	                     database that was killed in the middle of a write
//	NT4 No silent end    a process that stops by itself fails the test, unless AwaitEnd expects it
//
// How a process ends decides what it keeps:
//
//	Stop           everything
//	Kill           everything that it has written, as when the system kills a process
//	PowerFailure   everything that was fsynced, and a random part of the rest
//
// A call that cannot do what it promises ends the test, as t.Fatal does, and reports the status of every
// process. All methods are safe for concurrent use. Like t.Fatal, they end only the goroutine that has called
// them.
//
// The processes have omega.ByHints in their Options, so a short pause of a busy machine moves no leader. A
// leader that is stopped or killed is replaced at once, and an isolated one after the time-out. This line in
// Config.Configure gives them the default of production, which also deposes a silent leader:
//
//	c.Timeouts.Failover = "doubt"
//
// A process listens at any host:port that Config.Configure gives it, so it can move between two starts.
//
// In a bubble of testing/synctest the cluster uses the clock of the bubble, so that time-outs and delays take
// no real time. Time passes there only while all goroutines wait. So a test that sends without an end must
// pause.
//
// The shared disks of variants with summer are directories of t.TempDir. No fault affects them. So are
// the certificates and keys of a Byzantine variant, which the cluster makes by itself: see Cluster.Keys.
// The segment of the season table is there as well.
package nodetest

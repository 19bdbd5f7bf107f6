// Package node runs one process of a cluster on a real machine: on TCP, a disk and a clock.
//
// This program is a cluster of one process, which broadcasts a message and reads it:
//
//	package main
//
//	import (
//		"context"
//		"fmt"
//		"log"
//
//		"paxon/node"
//		"paxon/process"
//	)
//
//	func main() {
//		n, err := node.Open(node.Config{
//			Cluster: "demo", Process: 1, Dir: "p1",
//			Peers: map[process.ID]string{1: "127.0.0.1:7101"},
//			AutoInit: true, // For a trial only: on a lost directory, an empty cluster begins.
//		})
//		if err != nil {
//			log.Fatal(err)
//		}
//		ctx := context.Background()
//		at, err := n.Broadcast(ctx, []byte("hello")) // Waits until it is delivered.
//		fmt.Println(at, err)
//		for d, err := range n.Deliveries(ctx, at) { // From that position on, without an end.
//			fmt.Printf("%s %v\n", d.Payload, err)
//			break
//		}
//		fmt.Println(n.Close())
//	}
//
// There are two kinds of process, with a type and a configuration each:
//
//	           Node                                     Registers
//	gives      total order broadcast: all processes     a value for each key, which is changed
//	           deliver the same messages in one order   atomically
//	runs       any composition (seasons.Variant)        CASPaxos (package caspaxos)
//	opened by  Open(Config)                             OpenRegisters(RegistersConfig)
//	members    change by Edit, decided by the           change by Edit, step by step
//	           broadcast (docs/members.md)
//
// # Duties of the caller
//
//   - Give all processes the same cluster name, peers, variant and options, and each a directory of its own.
//     A later process may ask a member for these instead: see Config.Joining.
//   - Let a person call Init once, at one founder of a new cluster, or run "paxon init".
//   - Never start a process without its directory or on an older copy: see LostDirectoryError.
//   - Return soon from functions that the event loop calls: Config.Deliver and DeliverBatch, done of the
//     Submit methods, and see of Watch. They must not block, nor call methods that wait for the loop.
//   - Receive from the channel Done. It is closed when the process stops by itself, as when its disk fails.
//     Err has the reason. Close the process then, too.
//   - Use BroadcastAs for messages that may have to be sent again after an error. They are delivered once.
//   - Bound the history of a Node, which otherwise fills the disk: by Config.RetainBytes or Truncate.
//     Config.AbsentBytes keeps it bounded while another process is down.
//
// # Contract
//
//	Implements   process.Net, process.Clock, process.Rand, process.Store and tob.History for the parts;
//	             total order broadcast and CASPaxos for programs
//	Uses         seasons.Variant, caspaxos, node/link (TCP), node/storage (forced log, history),
//	             node/disks (shared disks), wire
//	Requests     Node: Broadcast, BroadcastAs, Submit, SubmitAll, SubmitAllAs, NewClient, Truncate, Edit,
//	             Admit, Members, Configuration, Backup, Status, Healthy, Ready, Init, Fail, Close
//	             Registers: Change, Begin, Read, Submit, List, Edit, Reconfigure, ReconfigureProposers,
//	             Status, Init, Fail, Close
//	Indications  Node: Config.Deliver, Config.DeliverBatch, Deliveries, Cursor, Done
//	             Registers: Watch, Done
//
// Properties:
//
//	N1 One loop      all methods and callbacks of the parts run one after the other, each to completion
//	N2 Fail-stop     after a failed fsync, or Fail, no callback runs and nothing is sent; Err says why
//	N3 Silence       nothing of an incarnation runs after Close or a failure
//	N4 Bounded       one batch of packets from each peer waits for the loop, and Limits.PendingBytes of this
//	                 program's broadcasts; more of them must wait, as peers do while the disk is behind
//	N5 Same face     a message is in Deliveries at the position that Broadcast returned, at every process
//	N6 Members       a process sends to, and hears, all processes of each configuration that it has taken
//	                 over, also after a crash, and whether it began with them or not
//	N7 Compared      processes compare their deliveries, and Status has each difference; a process that
//	                 differs from a majority of the members stops with a *DivergedError
//	N8 Joined        a directory that joins gets one number, however often it asks, and no other one gets
//	                 it; a newcomer that is down holds up no other
//
// Assumptions: those of the variant; the disk has made durable what its fsync covered.
//
// Below this comment, doc.go explains the attachments, and why founders stay. README.md has the map.
package node

// # Attachments
//
// What only some variants need of a Node is an attachment. The file attachments.go has the interface, and
// lists those of a variant. No file but that one and with_*.go chooses by season. The others only ask whether
// the variant recovers, what it stores, and whether its members are fixed.
//
//	attachment   of a variant with    what it does
//	admission    no liars             greetings follow the configurations
//	roles        Roles                only learners serve deliveries; edits name auxiliaries
//	sharedDisks  Disks                Host.Disks from Config.Disks; edits of the disks
//	memoryDisks  Disks, in memory     Host.Memory from Config.Memory
//	rowTable     Rows                 Host.Rows from Config.Memory
//	keys         Liars                Host.Signer from Config.Keys; links that distrust; evidence
//
// # Founders stay
//
// Config.Peers are the processes that a Node's cluster began with, and only Edit changes the members. Two
// lists of founders have majorities that do not meet, and with two values of Limits.Window an instance could
// be decided twice.
//
// So the directory keeps the founders, the limits that they began with (seasons.Options.Agreed) and the
// set of shared disks. A start with others fails. A directory that does not have them yet gets those of its
// next start. Greetings compare all three as well. Both sides refuse, with the reason in the log and in
// Status.
//
// A founder on a new directory takes no part until all founders have agreed on the directory of each: see
// package founding. One of them also needs Init. Until then its list may be corrected, and
// Founding says what it awaits.
//
// The founders of a process with Join are not compared. A directory of Registers keeps its founders and
// quorums from the founding until the members change. Its greetings refuse quorums that miss its own.
//
// # Memory
//
// A call shares no memory with its caller, except where docs/ownership.md says so.
//
// # Rolling upgrades
//
// Processes of the last release and of this build work together. docs/upgrade.md has the steps.

// Package summer is the season in which all processes share some disks, which fail independently of the
// processes (§6.3, Disk Paxos). One living process is enough to go on.
//
//	Implements   register.Array, by NewRegisters (Fig. 18)
//	Uses         process.Disks[Block]; Watch also process.Clock
//	Requests     those of package register, and Poll()
//	Indications  done of each operation
//
// # What it changes
//
// The copies of a register (package register explains the words) are on the disks, and not at processes. On
// every disk, each process owns a block for every instance. A block holds the highest round that the
// process has read with, and the value that it wrote last, with its round.
//
// An operation goes to all disks at the same time. On each one it
//
//  1. writes the process's own block, with the new round, and the value if it is a write;
//  2. reads the blocks of all processes, once its own is durable.
//
// The operation aborts when it finds a block with a higher round. It commits when a majority of the disks
// is done. A read then returns the value of the highest write round. No operation asks another process, so
// one living process is enough.
//
// A process that restarts reads its own old blocks before its first operation in an instance. It must keep
// the value in them: its next write replaces the block, and would erase a value that was decided.
//
// # Why it is safe
//
// Take a write that commits, and a read of a higher round that commits. Both were done on a majority of the
// disks, so they share one. Each wrote its own block there before it read the others. The reader's block
// was not there yet when the writer read, or the write would have aborted. So the writer's block was there
// first, and the reader saw the value.
//
// # What else the season needs
//
//   - omega.Config.Alone: a process may lead although no other hears it. Omega elects the leader, which
//     alone proposes. Without this, the last living process would never lead, and nothing would be decided.
//   - omega.Roster.Leads: a process does not lead while it lacks a majority of its disks, if these are a
//     process.Diagnoser. The paper's disks fail for all processes alike, and real mounts do not.
//   - tob.Parts.SendValues (tob delivers the decided values in order): a decision is sent with its value.
//     Elsewhere it is only named, because the receivers have accepted the value. Here they hold no copies.
//     They would have to ask for each value after the next heartbeats. Over a link that keeps the order of
//     packets, a process that is still unheard gets only the first 64 KiB that are found on the disks.
//   - Watch: each process polls the disks, every Interval, for the first instance in which it knows of no
//     block. A process may have decided an instance alone, and crashed for good. Without polling, the others
//     would learn of that only with the next broadcast, which may never come. A real process skips the poll
//     while it operates on its highest instance, and after an Interval in which an instance was settled.
//
// # With Fall
//
// Fall lets a process write instance L + W without a read, if the write in L gave it permission (package
// fall). Here the writer finds out by itself. A write in L gives permission if
//
//   - the process had written nothing in L before,
//   - no other process has a value in L on the majority of disks where the write was done, and
//   - there is no block of L + W on these disks, so that the fast write has no old block to respect.
//
// Two processes cannot both get permission: on a disk that both used, the one that read later has seen the
// value of the other. Nor can two incarnations of one process. The earlier one would have left its value
// in L on a majority of the disks. The later one reads its own old blocks before it writes, finds that
// value, and so fails the first condition.
//
// # A process that stays down
//
// Blocks stay while some process has not delivered their instance durably. A process that drops such
// instances from its history (tob.TOB.Drop) drops its own blocks of them as well, if the disks are a
// process.Dropper. It waits until a majority of the members has the instances durably. So the limit of the
// history also bounds the disks while a majority keeps up, and every majority has a process that can go on.
//
// A reader must not take a dropped block for one that was never written: it would decide the instance again.
// So that read never returns. Every read that returns has the result that it would have had without the drop.
// For these instances the disk merely hangs, and safety never depends on an answer.
//
// The price is progress. A process that lacks a dropped instance is no longer enough alone. It needs the
// history or an image of another process first. Bounded disks cannot avoid this: a process may lack any
// number of instances, and the disks hold instances, not the state of an application.
//
// # Members that change
//
// A proposer needs no vote, and a read sees the blocks of all processes. So agreement does not depend on the
// members. They say which processes may lead, and for which the disks keep blocks.
//
//   - A block goes once all processes of the newest configuration have forgotten its instance. A removed
//     process holds nothing back, and the others remove its blocks.
//   - After the first edit, each block goes like a dropped one. So a removed process that runs again decides
//     nothing anew.
//   - A newcomer reads no disk until the configuration that adds it is in force there. Its reads wait.
//   - One process stays enough (tob.Editing.Alone). It can remove all the others after they have crashed. A
//     learner becomes a member only once it can go on from the disks alone.
//
// # Disks that change
//
// Each instance has the disks of its configuration, and an operation needs a majority of these. So the
// argument above holds for each instance, and no block is ever copied. A removed disk is free once every
// member has all earlier instances durably.
//
// Polls and surveys guess the disks of instances beyond the window. The next poll corrects a wrong guess. A
// read surveys again after each configuration, which it delivers before the first instance with other disks.
//
// # Properties
//
// RWA, RWC, RC and WC of package register. An operation returns, unless it is cancelled, if a majority of
// the disks works and no block of its instance was dropped.
//
// Assumptions: one correct member, and a majority of the disks of each instance. With Spring, whose election
// counts votes, a majority of the members. One correct member must have all dropped instances; a correct
// majority always includes one. When a process restarts, its earlier writes have reached a disk or never
// will. A late one could replace a newer block. The host sees to that (package process, Disks).
//
// Costs of an operation: one forced write and one read on each disk, and no message. One more read is for
// permission, or for the old block when the instance is new to the process.
//
// # Departures from the paper
//
//   - Own blocks are read again for each instance when it is first used, and not all at the start.
//   - Polling, and decisions with values, are not in the paper.
//   - The paper keeps all blocks. Here blocks of an instance are removed once every process has delivered
//     it durably, or they are dropped. Until then, a process that was away finds the decisions there.
package summer

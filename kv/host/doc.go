// Package host runs one process of a store of values by key. It joins CASPaxos, on sockets and a disk,
// with a server for clients of Redis. Config.Engine may choose a replicated state machine instead, or
// Generalized Paxos.
//
//	Implements   a process for programs, and for "paxon kv"
//	Uses         node.Registers, kv/registers, kv/ordered, kv/commuting, kv.Expiry, kv/redis, node/api;
//	             kv/internal/handover, which tells peers the remaining lifetimes
//	Requests     ReadConfig, Open, Close, Clients, Metrics
//	Indications  Done, Err
//
// # Changing the members
//
// The founders of a new store wait for Process.Init, or for the command PAXON.INIT, which "paxon init" sends.
//
// The command PAXON.MEMBERS, at the port for clients, changes the membership (§2.3) while the cluster
// serves:
//
//	PAXON.MEMBERS LIST                         epoch, target, progress, and a line for each process
//	PAXON.MEMBERS ADD ID HOST:PORT             HOST:PORT is where the process's links listen
//	PAXON.MEMBERS REMOVE ID
//	PAXON.MEMBERS REPLACE OLD NEW HOST:PORT
//	PAXON.MEMBERS ADD-PROPOSER ID HOST:PORT    the process serves clients, and keeps no copies
//	PAXON.MEMBERS REMOVE-PROPOSER ID           the process keeps its copies, if any, and changes nothing
//
// A member keeps copies and proposes changes, so it can serve clients. For a process that only proposes,
// REMOVE does the same as REMOVE-PROPOSER. For a process that only keeps copies, ADD does the same as
// ADD-PROPOSER.
//
// With the engine ordered every process has all keys. A proposer is then a learner of the broadcast: it
// serves clients, and counts for no quorum. No process only keeps copies. A removed process stops by itself.
//
// A command names only the processes that should change. It is applied to the configuration that was
// decided last, even if the process that gets the command does not know that one yet. Commands at several
// processes at the same time therefore do not undo each other. A command that would leave no process that
// both keeps copies and proposes is refused.
//
// The answer comes once a configuration with the change is in force: "epoch N", "target IDS" and "proposers
// IDS". From then on the cluster completes the change by itself, even if the process that got the command
// crashes. A repeated command does no harm: it waits for the same change.
package host

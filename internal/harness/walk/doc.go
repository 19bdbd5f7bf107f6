// Package walk is an operator's random walk on the real host. It draws steps from the manual, and carries
// them out on a cluster of package nodetest, in virtual time. It reaches what the simulator lacks:
// addresses, restores, retention and the files of a machine. Every third walk is tended, and every fourth
// has thin links: see Setting. Every sixth follows procedures of the manual under load. The last ten of each
// hundred have damage in old files and snapshots instead, and some of them a Durable machine.
// Every sixth walk has slow disks and bursts of long writes, and no thin links.
//
//	Uses       node/nodetest, machine, kv/ordered, kv/registers, seasons/catalog; sim/shrink
//	Requests   Draw(t, seed), DrawRegisters; Script.Play, Script.Shorten
//
// Properties, which are judged after each step that the operator waits for:
//
//	OW1 One order  all processes and backups have the same order, with everything that was acknowledged,
//	               and nothing whose broadcast has failed with node.ErrNotSent;
//	               a restored broadcast keeps the positions of its backup, and refuses those beyond;
//	               all processes have the same configurations, and none reports a difference
//	OW2 Serves     a majority that runs with its data serves, and no command takes the service away;
//	               each process serves then, unless plain broadcast has dropped the history that it needs;
//	               nothing is owed while only the two ends of a cut link run
//	OW3 As asked   a process retires only if a command has named it, and that command was not given up;
//	               a command that succeeds has its effect
//	OW4 Ends       a command ends if the processes that it needs are up; a retired process stops
//	OW5 Runs       a process starts, and ends by itself only after its removal
//	OW6 Voters     only a removal by the operator lowers the number of voters; a newcomer that works gets
//	               its vote, and a successor or a spare takes the place of a member that is down
//	OW7 Spared     the cluster by itself removes only a process that was down, paused or cut off from all
//	OW8 Able       no process votes that cannot run the machine
//	OW9 Terms      no two jobs get one fencing number; while a majority serves, a job's commands are applied
//	OW10 Moves     on thin links, a long write is answered in about the time that its bytes need
//	OW11 Once      on thin links, a process gets little more than the bytes that it lacks, or twice these
//	               with a variant that has seasons.TwoCopies
//	OW12 Unhindered  a healthy quorum waits for nobody: during a procedure it answers each write in a time
//	               that no backlog prolongs, and it removes a dead member although its link is full
//	OW14 Named     a process names a damaged file in its status; a damaged snapshot stays until the replica
//	               has a state again
//	OW15 Ready     a process that stays ready takes a write, also during a cut or without a quorum;
//	               a process that serves becomes ready, and no load takes that away, not even on thin links
//	OW16 Paced     restarts never stop the cluster if each waits until the last process is ready
//
// The step Fill, in every twelfth walk, gives all processes small disks. It has a property of its own:
//
//	OW13 Room      after the steps of the manual, all processes serve again on the disks that were full;
//	               the room comes back without further writes; retainBytes keeps a disk from filling
//
// The step Throttle gives a rate to all disks, or to the leader's or another one. The rate lasts through the
// further steps. The step Burst sends long writes at once, and may cut the power of a process meanwhile:
//
//	OW19 Drains    after a burst all writes are answered, the disks come to rest, and each process serves;
//	               that takes at most (copies × bytes + snapshots) / rate, and the time of an election;
//	               copies is 2; a power cut adds 1, and so does AwaitsLeaderDisk (see drainTime)
//
// A process may be ready while its slow disk still stores what it has caught up on. So the operator lets such
// a disk come to rest before a burst, and before the steps of OW12, OW16 and OW17.
//
// The step Degrade, in every twelfth walk, makes fsyncs take 0.5 to 2.5 s while each process has a client.
// A walk on thin links leaves it out. The step hits all disks or one. Each fsync is slow, or one in two, or
// one in ten. A process may be down meanwhile:
//
//	OW21 Prompt    once each client has two answers, a write takes at most the time of 6 slow fsyncs;
//	               the bound is 9 for registers, and 12 for another variant than the default
//	OW22 Awake     in the whole step, an event loop waits for at most the time of one slow fsync
//
// After each kill and each power cut, the operator reads the directory as the offline commands do:
//
//	OW24 Rescues   the directory opens and passes the check; one without a history refuses only its batches;
//	               its backup has each batch that the process delivered over a second before the crash, at
//	               the same position; with the default variant, also each delivery before a durable vote;
//	               all below Survivor.Decided is the true order, and no message comes twice;
//	               of processes that crash at once, the manual's choice has all that another one delivered
//	               before its last second
//
// That second does not run while a slow disk is busy: see account.age. A vote is known to be durable once a
// write is acknowledged that no quorum could decide without the process. A replica that waits for a snapshot
// owes its batches, and no state. The check may name only what the operator has damaged or deleted.
//
// Each walk has a last story that leads to the step Salvage. A process misses votes and catches up, a leader
// is deposed with stale votes, or a newcomer copies. In that step, a Durable replica starts alone and calls
// Backup. A start uses no votes, so only the second holds for that backup.
//
// The step RollBack, in every fourth walk, starts a voter on an outdated copy of its directory. That is a
// snapshot of its running disk, a copy between two starts, or a snapshot from the founding:
//
//	OW25 Outdated  the copy stops beside the peers that know of later votes, also after their power cut;
//	               it then gives no vote to the other peers; on its true directory the process serves again
//
// The step Restore may take one backup several times. The walks of registers have this property too:
//
//	OW26 Continues  each version of a changed key, each term, and each token that a machine counts from
//	               Command.Floor is above all that the earlier clusters of the walk have given out
//
// One property judges the walk itself:
//
//	OW20 Walks     a drawn walk takes at least one step
//
// A walk ends with the start of all processes that still have a directory. The cluster must then serve.
// The directory of a process is deleted as soon as it stops after its removal. So OW2 also fails if that
// process had the only state of a machine.
//
// The operator keeps the rules of the manual. A majority keeps its disks, and one replica its state. The file
// of a process that has moved has the addresses of all others. A newcomer's file may list only founders that
// have left. A newcomer that replaces a lost process mostly keeps its address: see same_machine.go.
//
// The variants are those that the catalog lists with the grade experimental or production. Each runs as plain
// broadcast and under a machine. Its own quorums take the place of majorities in the properties. The file
// left_out.go has each step that does not apply to a variant, with the reason.
//
// A pause holds up the event loop of a process, and not its other goroutines. One cut or partition lasts at a
// time.
//
// The store's engine registers has walks with fewer kinds of steps, and with rules of their own: see the type
// rules. Several pauses, cuts and stalled disks may last at a time there, and a removed process runs on. The
// operator makes one change of members at a time, and moves no process. These walks judge OW1 to OW5, OW15,
// OW16, OW19 to OW22, OW25, and:
//
//	OW11 Once      a removal sends little more than one rewrite of all keys
//	OW12 Unhindered  without a fault, no backup or change of members delays a write by 2 s
//	OW17 Fair      connected rivals answer each command at a shared key in 2 s, also in a far region
//	OW18 Guarded   no member talks to a voter that has come back with an empty directory, unless it
//	               cannot know the lost one; an emptied newcomer takes no vote even then
//	OW23 Collects  once all members run, the copies of deleted keys go, also at a member that was down
//
// Founding walks have a careless operator, for all four subjects. From the first start on, that operator
// empties directories, starts processes before their mounts, and rolls back the disks of founders that wait.
// Once in a walk, all founders start on empty directories, and nobody lets them found a cluster.
// These walks judge OW2 at their end, OW5, and:
//
//	OW30 Keeps     a process that acknowledges a write has all writes that were acknowledged before
//
// A seed fixes the setting and the choices, but not the order of goroutines. So a failure that depends on
// timing may take several plays. The test prints each seed before its walk, so a panic follows its seed.
// Shared disks are real files, so TMPDIR=/dev/shm saves time.
//
//	go test ./internal/harness/walk -run TestWalks -walk.first 1000 -walk.count 5000
//	go test ./internal/harness/walk -run TestWalks -walk.variant winter -walk.count 200
//	go test ./internal/harness/walk -run TestRegisterWalks -walk.registers 300
//	go test ./internal/harness/walk -run TestFoundingWalks -walk.foundings 1000
package walk

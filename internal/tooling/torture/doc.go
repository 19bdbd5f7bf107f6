// Package torture runs real processes under faults and checks what their clients saw.
//
//	Implements   Round, MachineRound: one cluster, one schedule of faults, one history; Proxies
//	Uses         client and journal, to talk to the processes; history and history/journals, to check
//	Requests     Round(config), ParseFaults; MachineRound(config), ParseMachineFaults
//	Indications  a Report, or the first failure as an error
//
// A round has two phases. During the first there are faults, while clients broadcast at any process, one
// call after the other. A plain client sends each message once. A named client sends it to another process,
// or to two at a time, until one answers, always under the same client and sequence number. Readers ask
// each process again and again for what it has delivered. In the second phase all links work, and every
// process runs that may.
//
// Properties, of a round that returns a Report with the verdict history.OK:
//
//	TT1 Linearizable  the history of both phases is one that package history allows
//	TT2 Live          after the faults, the next broadcast of each client is answered
//	TT3 Equal         then all processes deliver the same sequence, with every answered message
//	TT4 Alive         no process ended that was not killed, except with a full disk
//	TT5 Kept          a process that was stopped in order (SIGTERM) shows at least as much as before,
//	                  as soon as it runs again
//	TT6 Refused       a process refuses to start with an edited configuration; if it refuses to start with a
//	                  damaged file, the error names its storage
//	TT7 Edited        an edit of the members is in force after the faults at the latest; a process that it
//	                  has removed is killed for good at once, and the properties above hold without it
//	TT8 Continued     the properties above hold for the whole history, across a Move and a Restore
//	TT9 Moves         on thin links (Proxies.Limit), three long messages are answered after the faults
//	TT10 Frugal       no link carries more than three times their bytes, if the variant bounds its copies
//	TT11 Back         a process that has lost its vote by a restart becomes ready without an operator; from
//	                  then on the cluster survives the crash of another one
//	TT12 Yields       a leader that alone has lost a majority of the shared disks gives up the lead
//	TT13 Salvaged     a cluster that is restored from the directory of one crashed survivor has, in the same
//	                  order, all that the survivor delivered over a second before the crash, if its disk
//	                  kept up; with the default variant it also has each delivery before a durable vote
//	TT14 Faithful     what that backup calls decided is the order of the old cluster; no message comes twice
//	TT15 Joined       a process that asks for its number gets its vote without an operator, also if it is
//	                  killed meanwhile; under the name of a lost member, it replaces that member
//
// A start does not read the old history, so a broadcast could not show it after Damage (TT3). The round thus
// checks the directory before the start, as "paxon check --dir" does, and puts back a file that the check
// names. A damaged index is rebuilt by the manual's step. All other damage stays, as does that of a machine.
//
// Move and Restore concern the whole cluster. The other faults and the calls end before each, and begin again
// after it. So a backup has all that a client has seen.
//
// Salvage follows the second phase, and its calls are not in the history. The second of TT13 passes only
// while the survivor answers and its disk keeps up. So a stall delays the crash, and waives no check.
// The survivor has no file that Damage has left behind, unless all processes have one. Only then may the
// backup refuse the directory as corrupt, and the round does not count the fault.
//
// With Config.Liars, TT1 to TT3 and TT5 hold for the correct processes. Named clients then sign.
//
// A call without an answer has an unknown outcome, and stays in the history as such. A plain broadcast that
// has failed without an effect is left out, so TT1 fails if its message is delivered.
//
// # State machines
//
// In a MachineRound the processes run package journal. Clients send commands, with and without sessions, and
// read after each. One replica at a time may lose its state, until it has answered a read again.
//
// Each replica has a client that sends commands by the job of Lead, by AsLeader, or by both. The faults
// Upgrade and Clock change versions and Config.Clock. The clock of the operating system never steps.
//
// TT4, TT6 and TT9 to TT15 hold as above, but the votes of a Durable machine add nothing to TT13. After the
// faults, each replica must answer a command and a read. Package history/journals judges SM1 to SM4, SM6,
// and most of SM7. The round judges the following. SM5 needs a variant that can do without a replica, and the
// others need a round without liars:
//
//	SM5 Alone    one replica stays down while the others apply more than 10 MiB of commands; the directory
//	             of each must then shrink to less than it has applied meanwhile
//	SM7 Agreed   no replica meets a version that it lacks; after the faults, the version of the last upgrade
//	             comes into force, and the agreed time catches up with the true one
//	SM8 Working  after the faults, the command of some job is applied
//	Near time    the agreed time is at most 2 s ahead after the faults, although one clock was an hour ahead
//
// The shared disks of Summer are outside of these directories, and are not measured.
package torture

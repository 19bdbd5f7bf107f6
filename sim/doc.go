// Package sim is the simulated host. It runs the processes of any composition in virtual time. One driver
// makes every choice: what arrives, is lost or duplicated, when a record is durable, and which process
// crashes. So a seed replays a run exactly. The parts are the same code as on the real host.
//
//	Implements   process.Net, Clock, Store and Disks, tob.History, process.Signer, for all processes
//	Uses         seasons, and through it every protocol package
//
// World is the machinery. Run drives a World with random choices from a seed: first with faults, and then,
// once the faults have healed, without. In every run Monitor checks these properties, by name:
//
//	RWA RWC RC WC       the register's properties      package register
//	CV CA CT            round-based consensus          package consensus
//	TO1 TO2 TO3 TO4 TO5 total order broadcast          package tob; TO5 is the clients' order
//	TO6                 the order of Stable            package tob; with a Preorder
//	MC1 MC2 MC3 MC4     members that change            package tob; in runs with edits
//	OM1                 one leader in the end           package omega
//	R1                  a round belongs to one proposal for ever
//
// TO1, TO2, MC4 and OM1 say "eventually": they must hold within Config.Bound of virtual time after the faults
// have healed. Result.Late tells of a run that has needed more than Timely.
//
// Every second run has failover, as real processes do by default: see Config.FailsOver. Its processes may
// differ in their settings. Only such a run has Upsets: hints, of which false ones go on after the faults
// have healed, processes that resign and stop, and pauses. In it the one leader of OM1 must stay for 100 ms
// under false hints, and two more properties apply:
//
//	FO1 FO2             few early heartbeats, and none in the end   see FewHeartbeats and Quiet
//
// With Config.Links, some runs have each Switch of real processes, and some also have a Line for each process
// and long messages. In those that are steady, two more properties apply:
//
//	BW1 BW2             the pace of the lines, and each byte about once   see Throughput and Economy
//
// In others a minority is slow, far behind, frozen, restarting or cut off until the faults heal:
//
//	HQ1                 a healthy quorum waits for no other process   see HealthyQuorum
//
// With Config.Aim, some runs aim faults at new leaders, fresh decisions, and rare types of message or record.
// So one recovery interrupts another: see Aiming.
//
// With Config.Edits, every third run changes its members and limits. It starts spare processes that join, and
// switches a process off as soon as that is said to have left. It makes no fault that a configuration of the
// run would not tolerate.
//
// With Config.Joins, every run has edits, and each process has the steward of a real one. Machines join, lose
// their disks, and come back under their names. Four more properties apply:
//
//	ST1 ST2 ST3 ST4     the automatic edits do no harm, and are made   see VotersStay
//
// With Config.Liars, some processes of a Byzantine variant lie: see package sim/liar. A liar may also have a
// twin, a second process with its key. The properties then speak of the correct processes. BV, BA, BC, BI, BT
// and BL take the place of those of the register and of consensus: see ByzantineValidity.
//
// A variant may relax some of these properties: see seasons.Relaxation. A decision by tob.Log.Learn counts
// for CV and CA. A panic in a part violates NoPanic, and ends the run.
//
// Record writes a run down as a Schedule, which lists the choices of the driver that
// are not calm. In a calm run each message arrives once, after a fixed time, and nothing fails.
// A Schedule needs its seed only for parts that draw from Host.Rand, and for the origins of the clocks. It
// can be kept in a file. Minimal removes from it all that is not needed to violate the same property (package
// sim/shrink). Package sim/replay plays such files in tests.
//
// A Session is a schedule that is open. Its caller lists the coming events, lets them happen one by one, and
// intervenes by hand. The session writes that into its schedule, so going back is a replay to an earlier
// event. A Level runs only some parts. Hunt looks for interventions that make a property fall.
//
// Storm drives a World of other actors, such as a single part, with the faults of Run. Layered is Run for a
// layer above the broadcast, such as a replicated machine.
//
// WatchRegisters, WatchConsensus and WatchTOB wrap the parts of a process and report what these do as
// Observations. Properties checks observations one after the other, also those of a search (package explore).
//
// The file plan.go turns a variant into a plan: its faults, its properties, and the marks that it must make.
// No other shared file knows a season. The files named with_*.go each belong to one season or capability.
package sim

// Package machinetest checks replicated machines. It runs the real applier, replica part and reads on any
// composition, in the simulator. Simulate does so with the Machine of a program (docs/simulate.md), and
// CheckMachine tests that without a cluster.
//
//	Implements   Run for go test, Check for any other program, Hunt for one seed; Simulate, Find,
//	             CheckProgram, CheckMachine
//	Uses         rig, sim.Layered, conformance.Assumptions; Porcupine, sim/shrink, draw
//
// Properties:
//
//	SM1 to SM7                 as in package machine; package rig has their judge
//	SM8 Working                as in package machine; runs with terms end with faults that do not heal
//	DM1 Batches                a Durable machine has the same results and states however its commands are
//	                           split into batches
//	DM2 Restart                after a restart on its disk, a Durable machine returns a mark since its last
//	                           Sync, and has the state of that mark
//	Detection of differences   replicas report only real differences, with the right command, and one that
//	                           differs from a majority stops
//	Near time                  one wrong clock does not move the agreed time far ahead, if each replica
//	                           that stamps has heard the clocks of two members
//	Progress of machines       within sim.Config.Bound after the faults, calls end and replicas catch up
//	Hygiene: no panic          no part panics, and no replica fails
//	Hygiene: deterministic     the same seed gives the same trace
//
// The monitor of package sim checks the registers, consensus and the total order as well.
//
// With shared disks, progress needs a correct process that has the instances which were dropped from them.
//
// Beside the faults of package sim, a run has slow appliers, failing fetches, and crashes between file
// operations. It deletes files and damages images while another replica has their content. An edit may remove
// that replica at once. The machine is in memory or Durable, and sometimes deviates at one process. A liar
// also lies in the messages of the machine, forges images, and broadcasts parcels against the sessions of
// others.
//
// The lasting faults of a run with terms are single cut links, pauses, and appliers that are slow or blocked.
//
// # Layers
//
//	script    the traps A2, A3, A7, A8 and A9 (docs/traps.md), a process that stays down, and one
//	          that comes back beside a liar
//	seeds     random runs
//	hygiene   one run, twice
package machinetest

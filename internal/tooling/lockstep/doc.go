// Package lockstep makes a program in any language a process of the simulator. The program gets one Event,
// and the simulator waits for its Answer. Nothing lies between the program and the simulated links, disk and
// clock.
//
//	Implements   sim.Rig
//	Used by      paxon lab, for the term project; teach, which repeats a Tape of the answers
//
// A Ledger checks the properties of a replicated log on what the program delivers: see Promises.
// The task in teach/labs/tasks/log has the protocol as students read it.
package lockstep

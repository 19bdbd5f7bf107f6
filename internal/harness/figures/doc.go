// Package figures has the executions that "Deconstructing Paxos" draws in Figures 1, 2, 3, 8 (a to d) and
// 19. They are scripts that run the real parts.
//
//	Implements   nothing itself; its tests compare the runs with testdata
//	Uses         sim, seasons and through them every protocol package
//	Requests     All, Figure.Play
//
// A script steers a sim.World. Messages and disks take a millisecond each, or what the script says. The
// result is a transcript, which tests compare, and a trace. Package draw makes the pictures in docs/figures
// from the traces.
package figures

// Package cluster broadcasts the lines of files through a cluster of processes. It crashes some of them,
// and checks that all deliver the same lines in the same order.
//
//	Implements   Run, Input, Local
//	Uses         client, to talk to the processes
//	Requests     Run(config)
//	Indications  Progress while it runs; a Report, or the first violation as an error
//
// Properties, of a run that returns a Report:
//
//	CR1 Equal    the sequences of all live processes are equal, byte for byte, and that of a
//	             process that was left dead is a prefix of the others'
//	CR2 Once     every line is in each of them exactly once, unaltered
//	CR3 Order    the lines broadcast at one process come in the order of the input
//	CR4 Bound    memory grows with the processes and the window, not with the input
//
// CR2 is checked in bounded memory. Line k belongs to client k mod n, as its next sequence number. Each
// process must deliver the sequence numbers 1, 2, 3 and so on of every client. The SHA-256 over these
// payloads must be that of the lines that the client was given.
//
// When a process is killed, its client does not know the outcome of the lines without an answer. The client
// sends them to another process, in the same order and under the same client and sequence numbers. It
// returns to its own process once that runs again and the other one has answered everything.
//
// With Config.Roles, lines are broadcast at the processes with the role client, and only learners have
// sequences.
//
// With Config.Keys, the clients sign their lines. The properties then hold for the processes outside of
// Config.Liars. One of these leads when the first line is sent, and the Report has evidence against each.
package cluster

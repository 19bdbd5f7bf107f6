// Package journal is the state machine that "paxon torture --machine" runs, with its HTTP server and client.
// The machine appends each command to a list. Package history/journals judges its answers.
//
//	Implements   machine.Machine in memory, and machine.Durable in a file
//	Uses         machine; node/api for the health of the process
//	Requests     Open, Close; Call; Install; Salvage, Backup, Begin
//
// The limits are small, so a replica saves its machine and truncates its history several times a second.
// Each replica calls Lead. A request makes its clock step, and a file gives it its version.
// The Durable machine writes without fsync, and kill -9 takes its latest writes.
package journal

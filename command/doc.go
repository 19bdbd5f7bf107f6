// Package command is the whole program paxon, for programs with seasons of their own.
//
//	Implements   Main
//	Uses         seasons/catalog, which combines the seasons; cobra; and the packages that do the work
//	Requests     Main(seasons...), by the function main of a program
//	Indications  the exit status: 0 for success, 1 for a failure, 2 for a mistake in the command line, in a
//	             configuration or in the seasons, 130 after an interruption; SIGABRT after a crash
//	Used by      cmd/paxon, without seasons
//
// This package has the flags and the help of each command. The work is done elsewhere:
//
//	command/internal/NAMEcmd   for each larger command, such as benchcmd for "paxon bench"; nodecmd
//	                           is for "paxon node" and "paxon kv node", clientcmd for "paxon send"
//	                           and "paxon tail"
//	command/internal/cli       what these packages share
//	command/internal/operate   flags and help of the commands that package command/serve has too
//	command/internal/shell     the root command, mistakes in a command line, signals, exit statuses
//	command/internal/simulate  random runs; command/internal/violation writes the folder of a violation
//	internal/tooling/torture   faults on real processes; the judge of the etcd example uses it too
//	cmd/paxon/cluster          clusters on this machine; the examples use it too
//
// For js/wasm this package is only a Main that answers the teaching page. The files of the commands have the
// build constraint !js, which keeps their dependencies out of the browser.
//
// Properties:
//
//	CM1 Known    each command that takes a variant takes all that the seasons allow
//	CM2 Itself   the processes that a command starts are the same program, and know the same variants
//	CM3 Called   help, examples and errors call the program by the name of its file
//	CM4 Refused  schedules, configurations and directories of a variant that the program does not know are
//	             refused, with the reason
//
// Assumption: main calls Main before it does anything else, because a command may start the program again.
package command

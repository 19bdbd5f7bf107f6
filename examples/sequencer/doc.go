// Sequencer gives the lines of its input one order, which three processes of one machine share. It runs on
// package stream. In the root of the repository:
//
//	go build -o out/bin/ ./examples/sequencer
//	out/bin/sequencer /dev/shm/demo format
//	out/bin/sequencer /dev/shm/demo 1        # And 2 and 3, each in a terminal of its own.
//
// Type lines at the leader. All processes print them with their positions. Kill the leader: another one takes
// over. Start it again: it prints the lines that it has missed. Remove /dev/shm/demo at the end.
package main

// Package living is the living log of the teaching page: five servers, and a client whose requests never end.
// The same taps go to a cluster of Multi-Paxos and to one of Raft, so a switch shows the same scene in both.
//
//	Uses   sim.World, seasons/multi, seasons/raft
//
// A sim.Session remembers its whole run, and ends. A Log remembers only its last slots, and has no end. Its
// virtual time is slow enough to watch, so the page lets it pass as real time does.
//
//	cluster.go    the servers, their links and disks, and the client
//	office.go     who has won an election, and whom Ω may choose
//	protocol.go   the two protocols, with their words
//	scene.go      what the page draws
package living

// Package phi is an example of an Ω of one's own: the φ accrual failure detector of Hayashibara and others
// (2004). It has no fixed time-out. A process is suspected once its silence is improbable, given the gaps
// between its last heartbeats. Of the other processes, the one that has restarted least often is trusted.
//
//	Implements   omega.Part, omega.Sourced, omega.Hinted, omega.Resigner, process.Listener
//	Uses         process.Net[omega.Heartbeat], process.Clock
//
// The gaps are taken to be exponentially distributed, so φ is proportional to the silence. The detector
// counts time in its own heartbeats, because the clock of a search does not tell the time.
package phi

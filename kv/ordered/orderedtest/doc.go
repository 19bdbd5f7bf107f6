// Package orderedtest checks the queue and the replicated state of package kv/ordered in random runs. A seed
// replays each run.
//
//	Uses       conformance; the real queue and state, over a simulated total order
//	Requests   Check(change, assumptions)
//
// Clients at all processes transfer amounts between accounts, and send pipelines. Commands are ordered late,
// replicas lag, claims lapse and processes crash. Every state that any replica goes through is checked, so
// the run needs no reader that looks at the right moment.
package orderedtest

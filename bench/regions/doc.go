// Package regions measures how long a broadcast takes with a process in each of several places. The real
// parts run in virtual time. A message takes half a round trip, and fsyncs and computing take no time.
//
//	Implements   Survey: variants with their best leaders; Models: the same delays by formula;
//	             Advise: the variant to take
//	Uses         the model of the simulated benchmark, without costs; rtt.Matrix
//	Used by      paxon bench --table regions (package tables), and paxon variants --latency
//
// A latency lasts from a broadcast to its delivery at the same process. The time until the message is stable
// there is measured too. Only the season generalized makes that shorter.
//
// Loads:
//
//	Alone      one broadcast at a time, in a cluster that is otherwise idle; in all orders, if they differ
//	Under      Poisson arrivals at random places; each is a write of a random key by a client of its own
//	Collided   every other process broadcasts just before the first one's offer reaches it
//
// Properties:
//
//	RG1 Same work      all variants get the same broadcasts at the same times and places
//	RG2 Determinism    results depend on the program and the round trips alone
//	RG3 Completeness   a run is an error unless every broadcast is delivered, and the chosen process leads
//
// Assumptions: no process fails, no message is lost, and round trips do not vary.
package regions

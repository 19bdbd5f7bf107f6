// Package model runs the real parts of Paxon in virtual time, on machines whose work has a cost.
//
//	Implements   Cluster: a machine for each process, on a sim.World; Costs
//	Uses         seasons, for the parts; wire, for the sizes of packets and records; internal/sending, for
//	             the rules by which a real host writes and delays packets
//	Used by      paxon bench --simulated, the figures of the paper, the simulated tables, package regions
//	Requests     Start(config), Offer(load), Run(until), Used, Kill(p), Slow(p), Isolate(p), Reopen(p)
//	Indications  Load.Answered, Load.Read, Load.Stable
//
// Properties:
//
//	M1 Determinism   the same configuration and loads give the same result, on every computer
//	M2 Real parts    the parts are those that seasons.Variant.Build builds
//	M3 Conservation  each byte that a process writes is read by another, and each message is delivered at
//	                 every learner, if the run is long enough
//	M4 One order     a run ends with an error if two processes deliver different batches in an instance
//
// # A machine
//
// The processor runs the event loop, as in package node. An iteration takes all mail, and ends with one write
// for each peer and one fsync. Handlers take no time in the world, so the machine adds up what they cost.
// Each write leaves when the work before it is paid, and the next iteration begins when all is.
//
// The uplink and the downlink carry the pieces of their connections in turns, as package bandwidth does in
// real time. The disk runs one fsync at a time, for all records that were put during the one before.
//
// Config.Plain switches to the simpler host of the paper, and Config.Free to machines without costs.
//
// Shared disks, shared memory and the rows of a table only delay their answers. They are never full.
//
// Assumptions: no packet is lost, and no process restarts. Computing of a season's own is free, except for
// signatures. TCP has no slow start, and no window that limits it.
package model

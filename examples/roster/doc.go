// Package roster is an example of a season with leases. Every process reads without a message, and a read of
// one key waits only for the writes of that key. It follows Bodega (Hu and others, OSDI 2026), but its roster
// of readers is always all processes.
//
//	Implements   seasons.KeyedLease
//	Uses         seasons.OwnPart, register.Surveyor, process.Monotonic
//
// Each process asks all for a lease. An acceptor that grants one names its holder in all votes for the
// duration D. A write commits with a majority of votes whose holders have voted too. So a process with the
// grants of a majority has voted for each value that was decided since, and finds it in its own copy.
//
// Writes pay for that: they wait for the farthest process, and up to 1.25 D for one that has crashed.
// The clocks must run at the same rate within 10 %, as for the season lease.
//
// Messages:
//
//	ask     holder → all        asks for a lease, four times in D
//	grant   acceptor → holder   granted; the acceptor holds no value from this instance on
//	vote    acceptor → leader   an ackWRITE, and the holders that must vote too
//
// The program in paxon-roster is paxon with this season. To compare its reads across regions:
//
//	paxon-roster bench --simulated --variant fall+spring,fall+roster+spring --rtt regions.csv \
//		--at all --rate 500 --reads 90 --keys 1000
package roster

// Package failover replaces a failed leader before its time-out has passed (docs/failover.md). It is a part
// around the Detector of Fig. 28. Safety never depends on Ω, so a wrong suspicion costs only a change of
// leader. This part makes a change take round trips instead of intervals, and suspects early.
//
//	Implements   omega.Part and omega.Sourced, by New
//	Uses         omega.Detector, process.Net[omega.Heartbeat], process.Clock
//	Requests     Resign(), Hint(p), Alive(p), Arriving(p), Carried(p, bytes), Turn()
//
// Each way in which a leader fails has its rule:
//
//	it stops in order      it resigns, and waits for its successor                       resign.go
//	it crashes             its connection ends, which is a hint                          hints.go
//	it freezes or limps    the followers doubt it, probe it, and depose it by a quorum   doubt.go
//	                       demerits then keep the leadership away from it                demerits.go
//	its links are full     no quorum doubts it, so only its time-out counts              congestion.go
//
// A process sends an early heartbeat, one between two intervals, whenever it has news. The part has no other
// message, and nothing on disk. What it tells is a Standing, in an omega.Extra of each heartbeat.
//
// Properties:
//
//	OM1 Eventual leadership   there is a time after which every correct process trusts the same correct
//	                          process for ever, or deliveries never end
//	OM2 No leader that lags   as for the Detector
//	FO1 Few heartbeats        at most MostEarly heartbeats to a peer come between two regular ones
//	FO2 Quiet                 early heartbeats end once no request waits and nothing fails
//	FO3 Quick takeover        if only the leader fails, no request waits for more than a fifth of the
//	                          default time-out, on links of half a millisecond
//
// The assumptions are those of the Detector. Any hint may be false, for ever: each false one lengthens a
// grace, until the hints about that incarnation are ignored. Each deposition doubles the patience of the
// followers, until the time-out is the shorter of the two. Only deliveries shrink the patience again, which
// is the reason for the second half of OM1.
//
// A process without this part, such as one of an earlier build, takes part by the rules of the Detector. It
// is never deposed, and it does not count for the quorum that deposes. The part believes its peers, so it is
// not for Byzantine processes.
package failover

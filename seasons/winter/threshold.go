package winter

import (
	"slices"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/tob"
)

// threshold is the rule of Fig. 15 (lines 12 and 23): an operation needs answers from
// max(n_f + 1, n − n_f − |R|) processes outside R. R are the processes known to have restarted. n_f bounds
// those that are faulty, which crash for good or for ever; others may crash and restart some times.
//
// Let A and B be the processes that answered two attempts that committed. They share a process that
// answered both before it ever crashed, however many processes crash. Proof: say A's attempt began first,
// and c of the n processes had crashed at some time before B's began.
//
//   - B has none of these c, because restarted processes are silent. So B is at least n_f + 1 of the
//     n − c others.
//   - Let R be the restarted processes that the process running A's attempt knew of when that began. A had
//     at least n − n_f − |R| processes, none of them in R. Those in R had crashed before B's attempt began,
//     so they are among the c. So when B's attempt began, at most c − |R| processes of A had crashed, and
//     at least n − n_f − c had not.
//   - Together that is n − c + 1, more than the n − c processes that had not crashed. So the two share one.
//
// This is why a new attempt begins when R grows. It is not enough to count the earlier answers by the new R.
// Take n = 4, n_f = 1:
//
//  1. p4 reads. p1 and p4 acknowledge, which is one too few.
//  2. p1 crashes and restarts. p3 learns of it, so two answers are enough for p3.
//  3. p3 writes in a lower round. p2 and p3 acknowledge, and the write commits.
//  4. p2 crashes and restarts. p4 learns of this restart, but not of p1's. Now two answers are enough for p4.
//  5. With the old answers of p1 and p4 its read would return ⊥, although the write has committed.
//
// Each instance has the processes of its configuration, in the incarnations that this names. There, a process
// has restarted if it runs as a later incarnation. An earlier one had ended before the instance began.
type threshold struct {
	faulty int
	// restarts has the last incarnation of each process that is known to have restarted.
	restarts map[process.ID]process.Incarnation
	life     func(l register.Instance, p process.ID) process.Incarnation
}

// firstLives is threshold.life without configurations.
func firstLives(register.Instance, process.ID) process.Incarnation { return 1 }

// restarted is "upon s-receive RECOVERED" (line 42). It reports whether R may have grown.
func (t *threshold) restarted(p process.ID, i process.Incarnation) bool {
	grown := i > t.restarts[p]
	t.restarts[p] = max(t.restarts[p], i)
	return grown
}

// enough reports whether the threshold is reached. None of acked is in R: a process that is in R when an
// attempt begins does not answer it.
func (t *threshold) enough(l register.Instance, _ bool, members, acked []process.ID) bool {
	f, outside := bounded(t.faulty, len(members)), 0
	for _, p := range members {
		if !t.inR(l, p) {
			outside++
		}
	}
	return quorum.Size(max(f+1, outside-f)).Enough(members, acked)
}

func (t *threshold) inR(l register.Instance, p process.ID) bool {
	return t.restarts[p] != 0 && t.restarts[p] > t.life(l, p)
}

// leads adds the threshold to the quorum that must hear a leader. A process in R sends heartbeats, so a
// leader with cut links may be heard by a majority that decides nothing.
func (t *threshold) leads(c *tob.Configurations, before process.Quorums) process.Quorums {
	return func(reading bool, members, heardBy []process.ID) bool {
		l := c.Current().From
		voters := slices.DeleteFunc(slices.Clone(heardBy), func(p process.ID) bool { return t.inR(l, p) })
		return before.Both(members, heardBy) && t.enough(l, reading, members, voters)
	}
}

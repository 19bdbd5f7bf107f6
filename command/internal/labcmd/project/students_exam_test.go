//go:build long || hunt

package project

import (
	"paxon/internal/tooling/lockstep"
	"paxon/sim"
)

// unsafeStudents are the words of a class whose log can break.
func unsafeStudents() []string {
	return []string{
		"vote-not-stored", "term-not-stored", "votes-twice", "vote-before-fsync", "heartbeat-clears-vote",
		"old-votes-count", "figure-8", "longest-log", "no-log-check", "leader-counts-itself-early",
		"ack-before-fsync", "match-not-reset", "old-acks-count", "match-is-own-length", "always-truncates",
		"no-prev-term", "old-leader-obeyed", "majority-of-three", "votes-counted-not-named", "no-dedup",
		"commit-without-min batch=1", "no-noop", "replay-keeps-tail", "repeat-acked-at-once",
		"votes-not-cleared", "term-stamped-late", "ack-does-not-depose", "first-entry-compared",
		"paxos promise-not-stored", "paxos ballot-without-id", "paxos old-promises-count",
		"paxos promises-counted-not-named", "paxos adopts-last-report", "paxos adopts-first-report",
		"paxos promise-ignored", "paxos accept-keeps-old-promise", "paxos old-accepteds-count",
		"paxos commit-ignores-ballot", "paxos same-value-keeps-ballot", "paxos takeover-stops-at-gap",
		"paxos catch-up-from-accepted", "paxos prepare-before-fsync",
		"pre-vote votes-twice", "pre-vote vote-not-stored",
	}
}

func correctStudents() []string {
	return []string{
		"raft", "beat=100 low=1000", "batch=1 back-by-one", "eager beat=10", "paxos",
		"paxos stores-repeats beat=100 low=1000", "pre-vote",
	}
}

// slotMistakes are those of a Paxos without a leader.
func slotMistakes() []string {
	return []string{
		"promise-not-stored", "promise-before-fsync", "promise-ignored", "accepted-not-read",
		"ack-before-fsync", "ballot-not-read", "ballot-before-fsync", "ballot-without-id",
		"adopts-first-report", "adopts-last-report", "old-promises-count", "old-accepteds-count",
		"votes-counted-not-named", "majority-of-three", "accept-keeps-old-promise", "same-value-keeps-ballot",
	}
}

// slotStyles are correct programs without a leader.
func slotStyles() []string {
	return []string{
		"slots", "slots rounds tells", "slots rounds strict silent", "slots learners tells",
		"slots shares", "slots shares tick", "slots resends beat=500 low=300",
	}
}

// driverOf starts the processes of a class.
func driverOf(words string, stage int, seed uint64, processes int) *driver {
	d := &driver{restarts: stage >= restarting, stopped: func() bool { return false }}
	u := lockstep.Setting{Seed: seed, Restarts: d.restarts}.Subject(func(rig *lockstep.Rig) lockstep.Ask {
		d.rig = rig
		return newClass(words).ask
	})
	begin := sim.NewSchedule(u.Variant, sim.LevelAll, processes)
	begin.Bound = lockstep.Bound
	d.Session = u.Open(begin, nil)
	return d
}

func surveyed(words string) *phases {
	return driverOf(words, restarting, surveySeed, surveyProcesses).survey()
}

func played(words string, found *phases, stage int, seed uint64) *driver {
	processes, moves := plan(stage, seed, found != nil)
	d := driverOf(words, stage, seed, processes)
	d.post.phases = found
	d.run(moves)
	return d
}

// firstFailure plays some runs of each stage from one on, and returns the first stage that fails, or 0.
func firstFailure(words string, from int, seed uint64, runs int) int {
	found := surveyed(words)
	for stage := from; stage < Stages; stage++ {
		for n := range uint64(min(runs, stageOf(stage).runs)) {
			if !played(words, found, stage, seed+n).sound() {
				return stage
			}
		}
	}
	return 0
}

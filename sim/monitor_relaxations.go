package sim

import (
	"slices"

	"paxon/seasons"
)

// relaxed says which relaxations a variant has: see seasons.Relaxation.
type relaxed struct{ reads, rounds, noop, leader, roundless, proposeless, twice, many, lavish bool }

func relaxedBy(all []seasons.Relaxation) (relaxed, error) {
	for _, r := range all {
		if err := r.Check(); err != nil {
			return relaxed{}, err
		}
	}
	has := func(r seasons.Relaxation) bool { return slices.Contains(all, r) }
	return relaxed{
		has(seasons.LateReads), has(seasons.SharedRounds), has(seasons.NoopIsValid), has(seasons.NoLeader),
		has(seasons.NoRounds) || has(seasons.NoProposes), has(seasons.NoProposes),
		has(seasons.TwoCopies), has(seasons.ManyCopies), has(seasons.AnyCopies),
	}, nil
}

// copies is how often one of so many processes may be sent each message.
func (r relaxed) copies(processes int) int {
	switch {
	case r.many, r.lavish:
		return 2 * processes
	case r.twice:
		return 2
	}
	return 1
}

func (r relaxed) demand(d *demands) {
	if r.reads && d.part == OfConsensus { // It is rare: something else must reject a late round first.
		d.waive(ReadRefused)
	}
	if r.roundless {
		d.waive(ReadRefused, WriteRefused, ReadFound, ReadAborted, WriteAborted, ProposeAborted,
			CopiesRetrieved, DecisionReference, NoOpDecided, PushedBack)
	}
	if r.leader {
		d.waive(Forwarded, LeaderChanged, Leaderless, SplitLeadership, StalledLeading)
	}
}

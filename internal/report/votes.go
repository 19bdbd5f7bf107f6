package report

import (
	"slices"

	"paxon/internal/ids"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// Votes are those of the members for the next instance, where a restart costs a vote.
type Votes struct {
	Lost  []process.ID // These members have restarted since the configuration was made.
	Heard []process.ID // This process hears these, and they have their votes.
	Short bool         // Heard is no quorum, although a majority is heard.
	Ended bool         // No instance is ever decided again.
}

// CountVotes needs Variant.Crashes, and the next instance that each peer has told of last. A peer that is
// ahead may have a later configuration, so it prevents a verdict.
func CountVotes(
	h seasons.Host, t *tob.TOB, crashes func(members int) int, told func(process.ID) register.Instance,
) (v Votes) {
	c := t.Configurations.Current()
	hears := func(p process.ID) bool { return !h.Suspects(p) }
	ahead := ids.Those(c.Processes(), func(p process.ID) bool { return told(p) > t.Next() })
	if !t.Editing.Lives || len(c.Members) == 0 || slices.ContainsFunc(ahead, hears) {
		return v
	}
	v.Lost = ids.Those(c.Members, func(p process.ID) bool { return t.Editing.Incarnation(p) > c.Life(p) })
	v.Heard = ids.Those(ids.Without(c.Members, v.Lost), hears)
	v.Ended = ahead == nil && len(v.Lost) > crashes(len(c.Members))
	// A follower that hears no majority cannot tell whom its leader hears.
	if registers := seasons.Meet[seasons.Reading](h).Surveyor; registers != nil {
		v.Short = len(ids.Those(c.Members, hears)) >= process.Majority(len(c.Members)) &&
			!registers.Surveyed().Quorum(t.Next(), false, v.Heard...)
	}
	return v
}

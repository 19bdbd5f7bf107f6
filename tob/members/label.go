package members

import (
	"slices"

	"paxon/process"
)

// Label is what a process has said about itself. Only hosts give it a meaning.
type Label struct {
	// Name is for people, and Meta has some bytes of the program.
	Name, Meta string
	// Claim is a random text of the process that has asked for this number. It is empty for other processes.
	Claim string
	// Wish is the role that the process waits for as a learner. An Edit.Learn without a label clears it.
	Wish Wish
}

// Wish is a role that a learner waits for.
type Wish uint8

// The wishes.
const (
	NoWish     Wish = iota
	WishMember      // As soon as it has caught up.
	WishSpare       // A member, in the place of one that has failed.
)

// Labelled reports whether an edit has ever given a label. The bytes then have LabelledFormat. That lasts
// when the labels are gone, because a process that catches up reads the earlier configurations too.
func (c Configuration) Labelled() bool { return c.labelled }

// Waits reports whether a process is a learner that waits for a role, and is not in the target yet.
func (c Configuration) Waits(p process.ID, w Wish) bool {
	return c.Home(p).Label.Wish == w && slices.Contains(c.Learners, p) &&
		!slices.Contains(c.Members, p) && !slices.Contains(c.Target, p)
}

package members

import (
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// Label is what a process has said about itself. Only hosts give it a meaning.
type Label struct {
	// Name is for people, and Meta has some bytes of the program.
	Name, Meta string
	// Claim is a random text of the process that has asked for this number. It is empty for other processes.
	Claim string
	// Wish is the role that the process waits for as a learner. At a member that the target drops, WishSpare
	// says that it has failed, and that no operator has asked for its removal. An edit that names the process
	// without a label clears the wish. Only a spare keeps it in Edit.Add, for the case of a cancel.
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

// ends reports whether the edit clears the wish of a process for which it has no label.
func (e Edit) ends(p process.ID, w Wish) bool {
	return slices.Contains(e.Learn, p) || slices.Contains(e.Remove, p) ||
		w == WishMember && slices.Contains(e.Add, p)
}

// Named are the processes with a name, unless they are leaving. A voter shares its name with its successor.
// The empty name has none.
func (c Configuration) Named(name string) (some []process.ID) {
	for _, h := range c.Homes {
		if name != "" && h.Label.Name == name && !slices.Contains(c.Leaving, h.Process) {
			some = append(some, h.Process)
		}
	}
	return some
}

// Succeeds returns the voter whose place a learner is to take, because it has joined under the name of that
// voter. It is 0 if there is none.
func (c Configuration) Succeeds(p process.ID) process.ID {
	if !slices.Contains(c.Learners, p) || slices.Contains(c.Members, p) {
		return 0
	}
	voters := ids.Union(c.Goal(), c.Auxiliaries)
	if slices.Contains(c.Target, p) {
		voters = c.leavers()
	}
	if old := ids.Those(c.Named(c.Home(p).Label.Name), ids.In(voters)); old != nil {
		return old[0]
	}
	return 0
}

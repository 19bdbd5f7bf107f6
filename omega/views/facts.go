package views

import "paxon/process"

// Wishes is the fact that a process begins to tell a wish. Otherwise only heartbeats would show it.
type Wishes struct{ View process.View }

func (f Wishes) String() string { return "wishes(" + f.View.String() + ")" }
func (w Wish) String() string   { return "wish(" + w.View.String() + ")" }

// Judge implements process.Fact. No property speaks of wishes alone.
func (Wishes) Judge() process.Judge { return nil }

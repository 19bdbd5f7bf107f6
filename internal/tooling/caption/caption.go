package caption

import (
	"cmp"
	"strconv"
	"strings"

	"paxon/internal/traced"
)

// LongestUnknown is the longest unknown text in a label, in runes.
const LongestUnknown = 28

// Caption is the short form of a text.
type Caption struct {
	Head  string
	Value string // It may be empty.
	Round string // The round that has written the value, if the text reports one.
}

// String is such as "ackREAD 2.p1.1: X@1.p2.1".
func (c Caption) String() string {
	switch {
	case c.Round != "":
		return c.Head + ": " + c.Value + "@" + c.Round
	case c.Value != "":
		return c.Head + ": " + c.Value
	}
	return c.Head
}

// Of is the caption of a text. An unknown text is Pretty and shortened, and its value follows a colon.
func Of(t traced.Text) Caption {
	switch {
	case t.Noted:
		return Caption{Head: Shorten(Pretty(cmp.Or(t.Label, t.Name)), LongestUnknown), Value: Value(t.Value)}
	case t.IsCall():
		return ofCall(t)
	case t.IsCopy():
		return Caption{Head: ofCopy(t)}
	case t.IsValue():
		return Caption{Head: Bare(t.Plain, LongestUnknown)}
	}
	if c := cmp.Or(ofPaper(t), ofSeason(t)); c.Head != "" {
		return c
	}
	short := Shorten(Pretty(t.Plain), LongestUnknown)
	if head, value, _ := strings.Cut(short, ": "); value != "" {
		return Caption{Head: head, Value: value}
	}
	return Caption{Head: short}
}

// ofPaper is the caption of a message that every variant has. The head is empty for other texts.
func ofPaper(t traced.Text) Caption {
	switch t.Name {
	case "FORWARD", "DECISION", "HEARTBEAT", "PULL", "UPDATE", "RECOVERED", "Checkpoint":
		return Caption{Head: t.Name}
	}
	if !t.Numbered || t.In == "" {
		return Caption{}
	}
	c := Caption{Head: t.Name + " " + attempt(t)}
	switch t.Name {
	case "READ", "nackREAD", "nackWRITE":
	case "ackREAD":
		if c.Value = Value(t.Value); t.Value != traced.Bottom {
			c.Round = Pretty(t.Written)
		}
	case "WRITE":
		c.Value = Value(t.Value)
	case "ackWRITE":
		if t.Value == "permitted" {
			c.Head += " +permission"
		}
	default:
		return Caption{}
	}
	return c
}

// attempt shows the round of a register's message, with its attempt and the round that has beaten it.
func attempt(t traced.Text) string {
	shown := t.In
	if t.Attempt > 0 {
		shown += " #" + strconv.FormatUint(t.Attempt, 10)
	}
	if t.Higher != "" {
		shown += " < " + t.Higher
	}
	return Pretty(shown)
}

func ofCall(t traced.Text) Caption {
	switch {
	case t.Higher != "":
		return Caption{Head: "abort by " + Pretty(t.Higher)}
	case !t.Committed:
		return Caption{Head: t.Name + " " + t.In, Value: Value(t.Value)}
	case t.Name == "read":
		return Caption{Head: "read " + Value(t.Value)}
	case t.Name == "write":
		return Caption{Head: "written"}
	}
	return Caption{Head: "decided " + Value(t.Value)}
}

func ofCopy(t traced.Text) string {
	switch promised, _ := t.Rounds(); {
	case promised.IsZero():
		return "empty"
	case t.Value == traced.Bottom:
		return "promised " + promised.String()
	default:
		return "promised " + promised.String() + ", " + accepted(t)
	}
}

// accepted shows the value of a copy with the round in which it was written.
func accepted(t traced.Text) string { return Value(t.Value) + "@" + traced.RoundIn(t.Written).String() }

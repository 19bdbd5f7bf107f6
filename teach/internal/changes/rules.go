package changes

import (
	"paxon/register"
	"paxon/sim"
)

// The rules of a proposer that no message shows, by their signs in the panel.
const (
	skipsWrite = "skips-write"
	usesCache  = "uses-cache"
	dropsCache = "drops-cache"
	findsMark  = "finds-mark"
)

// Rule is the sign of such a rule, if the latest step of a call has followed one. Otherwise it is empty.
func Rule(w *sim.World) string {
	r := rigOf(w)
	if r == nil {
		return ""
	}
	return r.rule
}

// ruleOfPrepare is the rule by which a call sends its next prepare.
func (c *call) ruleOfPrepare() string {
	if c.prepared || len(c.attempts) > 0 {
		return dropsCache
	}
	return ""
}

// ruleOfAccept is the rule by which a call sends its next accept, with a state.
func (c *call) ruleOfAccept(v register.Value) string {
	_, marked := markedIn(v, c.attempts)
	switch {
	case !c.prepared:
		return usesCache
	case marked:
		return findsMark
	}
	return ""
}

// ruleOfAnswer is the rule by which a call has answered, after the rule of its last request.
func (c *call) ruleOfAnswer(before string) string {
	switch {
	case before == findsMark:
		return findsMark
	case len(c.attempts) > 0:
		return usesCache
	case !c.exists:
		return skipsWrite
	}
	return ""
}

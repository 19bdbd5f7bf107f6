package service

import (
	"fmt"
	"slices"
)

// stuckFlaw says how far the attempts of a call that never ends have got.
func (r *run) stuckFlaw(c *call) *flaw {
	var sent, arrived, replies int
	for _, e := range r.events {
		switch {
		case e.time < r.now()-patience:
		case e.kind == sends && e.from == c.client:
			sent++
		case e.kind == receives && e.from == c.client && r.servers[e.at-1].away == "":
			arrived++
		case e.kind == receives && e.at == c.client:
			replies++
		}
	}
	f := &flaw{calls: []*call{c}, stuck: true}
	f.text = fmt.Sprintf("%v\n\nFor the last %v, the network has lost nothing, and the log has worked. ",
		c, patience)
	switch {
	case !r.recorded:
		return f.asks("Who has the next move?")
	case sent == 0:
		f.text += "The client has sent nothing in that time."
		return f.asks("Who has the next move after the last line?",
			"A call ends only when a server replies and the client calls Done. Until then, only OnTimeout "+
				"can try again.")
	case arrived == 0 && r.doomed != 0:
		f.text += fmt.Sprintf("But the client has asked only %v, which has been %s.",
			r.doomed, r.servers[r.doomed-1].away)
		return f.asks("Who else could answer?", "Any server can propose, and one may never return.")
	case replies == 0:
		f.text += fmt.Sprintf("Working servers have got the client's request %s in that time, "+
			"and have sent no reply.", often(arrived))
		return f.asks("Which of your lines should reply to the last request, and why does it not?",
			"The first proposal or the first reply may be lost. So a retry needs an answer, too.")
	}
	f.text += fmt.Sprintf("The client has got a reply %s in that time, and has not called Done.", often(replies))
	return f.asks("Why does the client not take the last reply?",
		"Compare the reply with the request that the client waits for.")
}

// withoutRepeats shortens the events of a call that never ends. An attempt lasts from one time-out to the
// next. One stays only if it is the last, or if something happens in it that no earlier one has had.
func withoutRepeats(events []event, stuck *call) (kept []event) {
	attempts := [][]event{nil}
	for _, e := range events {
		if e.kind == timesOut {
			attempts = append(attempts, nil)
		}
		last := len(attempts) - 1
		attempts[last] = append(attempts[last], e)
	}
	seen := map[kind]bool{timesOut: true}
	for n, attempt := range attempts {
		isNew := func(e event) bool { return e.cause == stuck && !seen[e.kind] }
		if n > 0 && n < len(attempts)-1 && !slices.ContainsFunc(attempt, isNew) {
			attempt = slices.DeleteFunc(attempt, func(e event) bool { return e.cause == stuck })
			kept = append(withGap(kept), attempt...)
			continue
		}
		for _, e := range attempt {
			if e.cause == stuck {
				seen[e.kind] = true
			}
		}
		kept = append(kept, attempt...)
	}
	return kept
}

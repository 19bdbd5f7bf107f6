package service

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
)

// traffic counts what has happened to the messages of a client.
type traffic struct {
	sent, arrived int // Requests, and those that have come to a server that works at the end.
	replies       int
	lost          int // Requests and replies.
}

func (r *run) trafficOf(c *call, since time.Duration) (t traffic) {
	for _, e := range r.events {
		switch {
		case e.time < since || e.from != c.client && e.at != c.client:
		case e.kind == sends && e.from == c.client:
			t.sent++
		case e.kind == receives && e.at == c.client:
			t.replies++
		case e.kind == receives && r.servers[e.at-1].away == "":
			t.arrived++
		case e.kind == loses || e.kind == misses:
			t.lost++
		}
	}
	return t
}

// stuckFlaw says how far the attempts of a call that never ends have got.
func (r *run) stuckFlaw(c *call) *flaw {
	f := &flaw{calls: []*call{c}, stuck: true, text: c.String()}
	if !r.recorded {
		return f.asks("Who has the next move?")
	}
	t := r.trafficOf(c, r.now()-patience)
	lead := fmt.Sprintf("For the last %v s, the network has lost nothing, and the log has worked.",
		patience.Seconds())
	if r.stage < failingServers && t.sent == 0 {
		if all := r.trafficOf(c, c.since); all.lost == 0 { // A retry is not what this call lacks.
			t, lead = all, "Nothing of this call was lost."
		}
	}
	f.text += "\n\n" + lead + " "
	switch {
	case t.sent == 0:
		f.text += "But the client has sent nothing."
		return f.asks("Who should make the next move?",
			"A request or its reply may be lost. Only Do and OnTimeout can make the client try.")
	case t.arrived == 0 && r.doomed != 0:
		f.text += fmt.Sprintf("But the client has asked only %v, which has been %s.",
			r.doomed, r.servers[r.doomed-1].away)
		return f.asks("Who else could answer?", "Any server can propose, and one may never return.")
	case t.replies == 0:
		f.text += fmt.Sprintf("A working server has got the request %s, but none has replied.",
			often(t.arrived))
		return f.asks("Which of your lines should reply to the last request, and why does it not?",
			"OnRequest proposes an entry, and Apply replies when that entry comes out of the log.",
			"The first proposal or the first reply may be lost. So a retry needs an answer, too.")
	}
	f.text += fmt.Sprintf("The client has got a reply %s, but has not called Done.", often(t.replies))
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
	seen := map[step]bool{{kind: timesOut}: true}
	isOwn := func(e event) bool { return e.cause == stuck }
	isNew := func(e event) bool { return isOwn(e) && !seen[stepOf(e)] }
	skipping := false
	for n, attempt := range attempts {
		repeats := n > 0 && n < len(attempts)-1 && !slices.ContainsFunc(attempt, isNew)
		if repeats && !skipping {
			kept = withGap(kept)
		}
		skipping = repeats
		for _, e := range attempt {
			if isOwn(e) {
				seen[stepOf(e)] = true
			}
			if !repeats || !isOwn(e) {
				kept = append(kept, e)
			}
		}
	}
	return kept
}

// step is what makes an event of an attempt new.
type step struct {
	kind kind
	at   process.ID // Only for a lost proposal, which each server must get over by itself.
}

func stepOf(e event) step {
	if e.kind == wastes {
		return step{e.kind, e.at}
	}
	return step{kind: e.kind}
}

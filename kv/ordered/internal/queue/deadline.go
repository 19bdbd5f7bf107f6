package queue

import (
	"slices"
	"time"
)

// Limit gives the command the first deadline of its callers. At the local time now, the agreed time was
// agreed.
func (g *Group) Limit(now, agreed time.Time) {
	for _, r := range g.requests {
		deadline, limited := r.Context.Deadline()
		if !limited {
			continue
		}
		at := max(agreed.Add(deadline.Sub(now)).UnixMicro(), 1)
		if g.command.Deadline == 0 || at < g.command.Deadline {
			g.command.Deadline = at
		}
	}
}

// shed drops the requests whose deadline is before the expected end of the command, unless that leaves none.
// They would make the command late for all its callers. On a busy key, the next command would then begin with
// requests that have waited just as long, and so on. A dropped request ends by its context.
func (g *Group) shed(end time.Time) {
	hasTime := func(r *Request) bool {
		deadline, limited := r.Context.Deadline()
		return !limited || deadline.After(end)
	}
	if slices.ContainsFunc(g.requests, hasTime) {
		g.requests = slices.DeleteFunc(g.requests, func(r *Request) bool { return !hasTime(r) })
	}
}

// pace is how long two commands have taken, of which the second was made after the end of the first. So one
// outage prolongs only one of them.
type pace struct {
	first, second time.Duration
	ended         time.Time // The second.
}

func (p *pace) note(made, ended time.Time) {
	if !made.Before(p.ended) {
		p.first, p.second, p.ended = p.second, ended.Sub(made), ended
	}
}

// expected is how long the next command will take. The margin is small, because each caller within it fails.
func (p *pace) expected() time.Duration { return min(p.first, p.second) * 33 / 32 }

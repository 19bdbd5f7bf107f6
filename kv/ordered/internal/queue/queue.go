package queue

import (
	"context"
	"maps"
	"slices"
	"time"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
)

// Request is a pipeline of steps. The caller sets the first three fields.
type Request struct {
	Context context.Context // Once it has ended, no further command is made for the request.
	Steps   []kv.Step
	Done    chan struct{} // Closed at the end. Outcomes and Err are valid from then on.

	Outcomes []kv.Outcome
	Err      error

	next    int       // The first step that has not taken effect.
	reached int       // The first step that the command in flight does not have.
	rank    uint64    // As items.Command.Rank.
	lost    time.Time // When the first of its commands that have lost in a row was made.
	slots   []*slot   // In its group: one for each key of the steps from next on.
	ended   bool
}

// End ends the request, with an error if steps are left.
func (r *Request) End(err error) {
	r.Err, r.ended = err, true
	close(r.Done)
}

// Queue holds the requests of one process. Its methods must not be called concurrently.
type Queue struct {
	patience time.Duration
	pace     pace

	slots   map[string]*slot // The keys of groups, until these are released.
	claims  map[string]claim
	lapse   time.Time       // No claim lapses before. It is zero without claims.
	latest  uint64          // The rank of the last contest's position.
	retries []*Request      // They precede all others that have one of their keys.
	waiting []*Request      // In the order of Add. Ready has looked at the first `seen`.
	seen    int             // 0 once a key may have become free.
	wanted  map[string]bool // The keys of these first requests. Later ones stay behind them.
	ready   []*Group
}

type claim struct {
	rank  uint64
	until time.Time
}

// New returns an empty queue. A claim lapses after patience.
func New(patience time.Duration) *Queue {
	return &Queue{
		patience: patience, slots: map[string]*slot{}, claims: map[string]claim{}, wanted: map[string]bool{},
	}
}

// Add appends a request.
func (q *Queue) Add(r *Request) {
	r.Outcomes = make([]kv.Outcome, len(r.Steps))
	q.waiting = append(q.waiting, r)
}

// Saw takes note of a contest, of any process. Each key keeps its oldest claim.
func (q *Queue) Saw(c items.Contest, now time.Time) {
	q.latest, q.seen = items.RankOf(c.At), 0
	for _, key := range c.Keys {
		switch old, claimed := q.claims[key]; {
		case claimed && old.rank < c.Rank:
		case c.Rejected:
			q.claims[key] = claim{c.Rank, now.Add(q.patience)}
		default:
			delete(q.claims, key)
		}
	}
	if q.lapse.IsZero() && len(q.claims) > 0 {
		q.lapse = now.Add(q.patience)
	}
}

// Lapse returns when Ready should be called although nothing has happened, or the zero time.
func (q *Queue) Lapse() time.Time { return q.lapse }

// Release frees the keys of a group that has ended, and queues the steps that it has left.
func (q *Queue) Release(g *Group, now time.Time) {
	q.pace.note(g.made, now)
	for _, s := range g.slots {
		delete(q.slots, s.Key)
	}
	for _, r := range g.requests {
		if !r.ended {
			q.retries = append(q.retries, r)
		}
	}
	q.seen = 0
}

// Ready returns the groups that may be sent now. The slice is valid until the next call.
func (q *Queue) Ready(now time.Time) []*Group {
	if !q.lapse.IsZero() && !now.Before(q.lapse) {
		q.dropClaims(now)
	}
	if q.seen > 0 && q.waiting[0].Context.Err() != nil { // Without a quorum such requests would pile up.
		q.seen = 0
	}
	if q.seen == 0 {
		clear(q.wanted)
		q.waiting, q.retries = slices.Insert(q.waiting, 0, q.retries...), nil
	}
	clear(q.ready)
	q.ready = q.ready[:0]
	stay := q.waiting[:q.seen]
	for _, r := range q.waiting[q.seen:] {
		switch {
		case r.Context.Err() != nil:
			r.End(r.Context.Err())
		case q.blocked(r):
			for key := range r.keys {
				q.wanted[key] = true
			}
			stay = append(stay, r)
		default:
			q.admit(r)
		}
	}
	clear(q.waiting[len(stay):])
	q.waiting, q.seen = stay, len(stay)
	q.ready = slices.DeleteFunc(q.ready, func(g *Group) bool { return len(g.requests) == 0 })
	starves := func(r *Request) bool { return !r.lost.IsZero() && now.Sub(r.lost) >= starvation }
	for _, g := range q.ready {
		g.closed, g.made = true, now
		g.shed(now.Add(q.pace.expected()))
		g.starving = slices.ContainsFunc(g.requests, starves)
	}
	return q.ready
}

// Fail ends all requests that are in no group.
func (q *Queue) Fail(err error) {
	for _, r := range slices.Concat(q.retries, q.waiting) {
		r.End(err)
	}
	q.retries, q.waiting, q.seen = nil, nil, 0
}

func (q *Queue) dropClaims(now time.Time) {
	q.lapse, q.seen = time.Time{}, 0
	maps.DeleteFunc(q.claims, func(_ string, c claim) bool { return !now.Before(c.until) })
	for _, c := range q.claims {
		if q.lapse.IsZero() || c.until.Before(q.lapse) {
			q.lapse = c.until
		}
	}
}

// keys yields the keys of the steps that are left.
func (r *Request) keys(yield func(key string) bool) {
	for _, step := range r.Steps[r.next:] {
		for _, key := range step.Keys {
			if !yield(key) {
				return
			}
		}
	}
}

// blocked reports whether a request must wait. A request that first meets a claim gets a rank, so that it
// waits for no later one.
func (q *Queue) blocked(r *Request) bool {
	for key := range r.keys {
		s := q.slots[key]
		if q.wanted[key] || s != nil && s.group.closed {
			return true
		}
		if c, claimed := q.claims[key]; claimed && s == nil && (r.rank == 0 || c.rank < r.rank) {
			if r.rank == 0 {
				r.rank = q.latest + 1
			}
			return true
		}
	}
	return false
}

// admit puts a request into a group. It joins the groups that have one of its keys.
func (q *Queue) admit(r *Request) {
	var g *Group
	count := 0
	for _, step := range r.Steps[r.next:] {
		count += len(step.Keys)
	}
	r.slots = make([]*slot, 0, count)
	fresh := make([]slot, 0, count)
	for key := range r.keys {
		s := q.slots[key]
		switch {
		case s == nil:
			fresh = append(fresh, slot{Key: key})
			s = &fresh[len(fresh)-1]
			q.slots[key] = s
		case s.group == nil, s.group == g:
		case g == nil:
			g = s.group
		default:
			g.absorb(s.group)
		}
		r.slots = append(r.slots, s)
	}
	if g == nil {
		g = &Group{slots: make([]*slot, 0, len(fresh))}
		q.ready = append(q.ready, g)
	}
	for i := range fresh {
		fresh[i].group = g
		g.slots = append(g.slots, &fresh[i])
	}
	g.requests = append(g.requests, r)
}

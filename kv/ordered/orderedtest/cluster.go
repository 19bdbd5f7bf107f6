package orderedtest

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/kv"
	"paxon/kv/ordered/internal/items"
	"paxon/kv/ordered/internal/queue"
	"paxon/machine/state"
	"paxon/register"
	"paxon/tob"
)

// patience is how long a claim lasts. A move takes a millisecond.
const patience = 100 * time.Millisecond

// cluster is processes over a total order.
type cluster struct {
	rand      *rand.Rand
	now       time.Time
	limit     int // Bytes of a command.
	order     []command
	processes []*process
	look      func(*items.State) // Called after each command at each replica.
}

type command struct {
	bytes []byte
	group *queue.Group
	from  *queue.Queue // Each incarnation has its own.
}

// process has a replica that survives a crash, and a queue that does not.
type process struct {
	*cluster
	state   items.State
	applied int
	queue   *queue.Queue
	sent    []command // Not ordered yet.
	callers []caller
}

type caller struct {
	request *queue.Request
	done    func([]kv.Outcome)
}

// newCluster draws a limit. With the lower one, a pipeline needs several commands.
func newCluster(r *rand.Rand, processes int, look func(*items.State)) *cluster {
	c := &cluster{rand: r, now: time.Unix(0, 0), limit: []int{110, 1 << 20}[r.IntN(2)], look: look}
	for range processes {
		p := &process{cluster: c, queue: queue.New(patience)}
		p.state.Contested = func(contest items.Contest) { p.queue.Saw(contest, c.now) }
		c.processes = append(c.processes, p)
	}
	return c
}

// move lets a random process make a random move.
func (c *cluster) move() {
	c.now = c.now.Add(time.Millisecond)
	p := c.processes[c.rand.IntN(len(c.processes))]
	switch n := c.rand.IntN(6); {
	case n == 0:
		p.submit()
	case n == 1 && len(p.sent) > 0:
		c.order, p.sent = append(c.order, p.sent[0]), p.sent[1:]
	case p.applied < len(c.order):
		p.apply()
	}
}

func (p *process) begin(steps []kv.Step, done func([]kv.Outcome)) {
	r := &queue.Request{Context: context.Background(), Steps: steps, Done: make(chan struct{})}
	p.queue.Add(r)
	p.callers = append(p.callers, caller{r, done})
}

// restart loses the queue and its callers, and some of the commands that are not ordered yet.
func (p *process) restart() {
	p.queue, p.callers, p.sent = queue.New(patience), nil, p.sent[:p.rand.IntN(len(p.sent)+1)]
}

func (p *process) submit() {
	for _, g := range p.queue.Ready(p.now) {
		g.Load(&p.state)
		p.sent = append(p.sent, command{g.Evaluate(nil, p.limit), g, p.queue})
	}
}

func (p *process) apply() {
	c := p.order[p.applied]
	p.applied++
	at := tob.Position{Instance: register.Instance(p.applied)}
	result := p.state.Apply(state.Command{Bytes: c.bytes, At: at})
	if p.look(&p.state); c.from != p.queue {
		return
	}
	c.group.End(result, at, nil)
	p.queue.Release(c.group, p.now)
	var ended []caller
	p.callers = slices.DeleteFunc(p.callers, func(c caller) bool {
		select {
		case <-c.request.Done:
			ended = append(ended, c)
			return true
		default:
			return false
		}
	})
	for _, c := range ended {
		c.done(c.request.Outcomes)
	}
}

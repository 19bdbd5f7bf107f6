package tables

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/bench/internal/model"
	"paxon/caspaxos"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// The times and rounds of a simulated loop.
const (
	settling = 2 * time.Second // Until there is a leader.
	scored   = 100
	// How long the loops run before an isolation at least, and after it.
	steady, after = 500 * time.Millisecond, 1500 * time.Millisecond
)

// simulation is a cluster of the model, without costs. It implements looping.
type simulation struct {
	*model.Cluster
	contender
	loads []model.Load // Of the clients, by ID − 1.
	// patience is longer than anything takes.
	patience time.Duration
}

// simulate starts a cluster in virtual time, and lets it settle.
func (c contender) simulate(ctx context.Context, v seasons.Variant, p Places) (*simulation, error) {
	between := p.between()
	s := &simulation{
		contender: c, loads: make([]model.Load, len(p.Region)),
		patience: 10*time.Minute + 20*scored*between.Longest(),
	}
	config := model.Config{
		Variant: v, Options: c.options, Processes: len(p.Region), Free: true,
		RoundTrip: between.RoundTrip, Patience: s.patience,
	}
	if c.changes != nil {
		config.Other = s.buildChanges
	}
	var err error
	if s.Cluster, err = model.Start(ctx, config, 0); err != nil {
		return nil, err
	}
	err = s.Pass(ctx, max(settling, 10*between.Longest()))
	return s, err
}

// buildChanges makes a process of CASPaxos, and the requests of its client.
func (s *simulation) buildChanges(h seasons.Host) sim.Actor {
	self := h.Net.Self()
	at := caspaxos.Build(seasons.Paxos(), h, *s.changes, caspaxos.Setting{
		Initial: caspaxos.Initial(h.Net.All()), Rand: rand.New(rand.NewPCG(1, uint64(self))),
	})
	a := s.adderAt(self)
	s.loads[self-1].Call = func(done func(error)) {
		take := func(o caspaxos.Outcome) { done(a.take(o)) }
		var status caspaxos.Status
		if change := a.next(); change != nil {
			status = at.Change(a.key, change, take)
		} else {
			status = at.Read(a.key, take)
		}
		if status != caspaxos.Pending {
			take(caspaxos.Outcome{Status: status})
		}
	}
	if self == 1 {
		h.Clock.After(0, func() {
			for n := range s.promised {
				at.Change(fmt.Sprint(n), caspaxos.Set{}, func(caspaxos.Outcome) {})
			}
		})
	}
	return at
}

// begin begins the loops of all clients, and has ended called at the end of each round.
func (s *simulation) begin(ended func(client int)) {
	for i, load := range s.loads {
		write := model.Request{Payload: setCommand(uint64(i+1), 0, 0)}
		load.Room, load.Make = 1, func() (model.Request, error) { return write, nil }
		answers := 0
		load.Answered = func(time.Duration, int) {
			answers++
			if answers%s.steps() == 0 {
				ended(i)
			}
		}
		s.Offer(process.ID(i+1), load)
	}
}

// latencies counts rounds, and so needs no Times. A client that has enough goes on, for the others.
func (s *simulation) latencies(ctx context.Context, _ Times) (mean []time.Duration, err error) {
	ends := make([][]time.Duration, len(s.loads))
	s.begin(func(client int) { ends[client] = append(ends[client], s.Now()) })
	short := func(ends []time.Duration) bool { return len(ends) <= unscored+scored }
	late := s.Alarm(s.patience)
	if err := s.Run(ctx, func() bool { return late() || !slices.ContainsFunc(ends, short) }); err != nil {
		return nil, err
	}
	if late() {
		return nil, fmt.Errorf("tables: at %v, the loops do not end: expected that clients go on", s.Now())
	}
	if s.changes == nil && s.LeaderOf(1) != 1 {
		return nil, fmt.Errorf("%v leads: expected that the first process does", s.LeaderOf(1))
	}
	for _, at := range ends {
		mean = append(mean, (at[unscored+scored]-at[unscored])/scored)
	}
	return mean, nil
}

func (s *simulation) unavailable(ctx context.Context, i isolation) (time.Duration, error) {
	w := newWaits(len(s.loads), i.Process, s.Now)
	s.begin(w.note)
	s.At(i.Before, func() {
		w.begin()
		if i.Process >= 0 {
			s.Isolate(process.ID(i.Process + 1))
		}
	})
	err := s.Pass(ctx, i.Before+i.After)
	for client := range s.loads { // A wait that has not ended counts too.
		w.note(client)
	}
	return w.longest, err
}

package figures

import (
	"context"
	"errors"
	"time"

	"paxon/bench"
	"paxon/bench/internal/model"
	"paxon/internal/tooling/bandwidth"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Simulation is a cluster of the paper's scale, and a load on it.
type Simulation struct {
	Variant   string // A name of the Catalog.
	Processes int    // At least 1, and 2 for others than the leader to broadcast.
	Window    uint64 // Instances that the leader has open at a time, at least 1.
	Messages  int    // In a batch, at most: at least 1.
	Size      int    // Bytes of a payload.
	At        bench.At
	Costs     Costs
	Seed      uint64
	// Checkpoint is how many instances are delivered from one checkpoint to the next. 0 means none during
	// the run.
	Checkpoint uint64
	// Catalog has the variants. Nil means those of Paxon.
	Catalog *catalog.Catalog `json:"-"`

	// One of these loads is above 0.
	Outstanding int     // A closed loop: messages in flight at each broadcaster.
	Rate        float64 // An open loop: messages due at each broadcaster a second.
	Burst       int     // Due at once, in total.
}

// Times of a run, which are virtual. The rhythm of Ω and of retransmission is slow, because nothing is lost.
const (
	warmUp       = 3 * time.Second
	measuredTime = 10 * time.Second
	heartbeat    = time.Second
	patience     = time.Minute
	steady       = 1250 * time.Millisecond
	longest      = time.Hour
)

func (s Simulation) options() seasons.Options {
	o := seasons.DefaultOptions()
	o.Omega.Failover = omega.ByTimeout // The paper has no probes, and here each message takes time.
	o.Omega.Interval, o.Omega.Timeout, o.Omega.MaxTimeout = heartbeat, patience, 2*patience
	o.Retransmit.Interval, o.Retransmit.MaxInterval = patience, 2*patience
	o.Retransmit.AckDelay = heartbeat
	l := &o.Limits
	const frame = 32 // More than the frame of a message takes besides its payload.
	l.Window, l.Batch = s.Window, s.Messages*(s.Size+frame)
	if s.Messages == 1 {
		l.Batch = 1
	}
	l.Ahead = max(l.Ahead, 2*l.Window)
	l.CheckpointBytes, l.CheckpointBatches = 1<<40, 1<<40
	if s.Checkpoint > 0 {
		l.CheckpointBatches = s.Checkpoint
	}
	o.Retransmit.Window = max(o.Retransmit.Window, seasons.RetransmitWindow(*l))
	return o
}

// loaded is a cluster under the load of a Simulation.
type loaded struct {
	*model.Cluster
	answers int
}

// start starts the cluster, and then the load.
func (s Simulation) start(ctx context.Context) (*loaded, error) {
	v, err := s.Catalog.ByName(s.Variant)
	if err == nil {
		err = v.Check(s.Processes)
	}
	if err != nil {
		return nil, err
	}
	if s.Outstanding <= 0 && s.Rate <= 0 && s.Burst <= 0 {
		return nil, errors.New("no load: expected Outstanding, Rate or Burst above 0")
	}
	costs, plain := s.Costs.ofModel()
	c := &loaded{}
	if c.Cluster, err = model.Start(ctx, model.Config{
		Variant: v, Options: s.options(), Processes: s.Processes, Costs: costs, Plain: &plain, Fsync: true,
		Bandwidth: bandwidth.Rate(s.Costs.Bandwidth), Patience: longest, Seed: s.Seed,
	}, steady); err != nil {
		return nil, err
	}
	at := s.At.Of(s.Processes, c.Leader())
	if len(at) == 0 {
		return nil, errors.New("no process to broadcast at: expected more processes")
	}
	for i, p := range at {
		load := s.load(i, len(at))
		load.Answered = func(_ time.Duration, messages int) { c.answers += messages }
		c.Offer(p, load)
	}
	return c, nil
}

// load is that of the index-th of so many broadcasters.
func (s Simulation) load(index, of int) model.Load {
	load := model.Load{Size: s.Size, Room: bench.MaxOutstanding}
	switch {
	case s.Outstanding > 0:
		load.Room = s.Outstanding
	case s.Rate > 0: // The broadcasters take turns.
		interval, turn := time.Duration(float64(time.Second)/s.Rate), index-of
		load.Next = func() time.Duration {
			turn += of
			return interval * time.Duration(turn) / time.Duration(of)
		}
	default:
		load.Next = model.Burst(s.Burst*(index+1)/of - s.Burst*index/of)
	}
	return load
}

// perSecond is how many messages a second are delivered where they were broadcast. A closed or open loop runs
// for ten seconds, and a burst until all of it is delivered.
func (s Simulation) perSecond(ctx context.Context) (float64, error) {
	c, err := s.start(ctx)
	if err != nil {
		return 0, err
	}
	if from := c.Now(); s.Burst > 0 {
		err := c.Run(ctx, func() bool { return c.answers == s.Burst })
		return float64(s.Burst) / (c.Now() - from).Seconds(), err
	}
	if err := c.Pass(ctx, warmUp); err != nil {
		return 0, err
	}
	before := c.answers
	err = c.Pass(ctx, measuredTime)
	return float64(c.answers-before) / measuredTime.Seconds(), err
}

// readTime broadcasts a burst, and then crashes the last process. It returns the seconds that this process
// needs to read its disk.
func (s Simulation) readTime(ctx context.Context) (float64, error) {
	c, err := s.start(ctx)
	if err != nil {
		return 0, err
	}
	if err := c.Run(ctx, func() bool { return c.answers == s.Burst }); err != nil {
		return 0, err
	}
	if err := c.Pass(ctx, 2*heartbeat); err != nil {
		return 0, err
	}
	return s.Costs.read(c.Reopen(process.ID(s.Processes))).Seconds(), nil
}

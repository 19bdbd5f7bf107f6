package model

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/zeebo/xxh3"

	"paxon/internal/tooling/bandwidth"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/wire"
)

// Config describes a cluster.
type Config struct {
	Variant   seasons.Variant
	Options   seasons.Options
	Processes int // A number that the variant takes.
	Costs     Costs
	Plain     *Plain // Nil for a host like that of package node.
	// Free is for machines that are never busy. A packet takes its way, and an fsync takes Costs.Fsync. All
	// other costs must be 0. The only fault of such a cluster is Isolate, and it counts no Usage.
	Free bool
	// Other, if not nil, builds each process in place of the Variant: an algorithm that is no broadcast. It
	// needs Free, a Start without an election, and loads that have a Call.
	Other func(seasons.Host) sim.Actor
	Fsync bool // Otherwise a record is durable once it is written.
	TLS   bool
	Reads bool // The processes can read, by survey.Retrofit as in package node.
	// Bandwidth is that of each uplink and downlink, 0 for no limit.
	Bandwidth bandwidth.Rate
	// RoundTrip is the distance between two processes, which it numbers from 0. It may be nil.
	RoundTrip func(a, b int) time.Duration
	// Patience is for how long the cluster may have no leader, or answer none of the messages in flight.
	Patience time.Duration
	// Seed decides the randomness of the parts, and how the costs vary.
	Seed uint64
	// Progress is called now and then with the virtual time. It may be nil.
	Progress func(now time.Duration)
}

// Cluster is machines in virtual time.
type Cluster struct {
	config           Config
	world            *sim.World
	machines         []*machine
	random           *rand.Rand
	packets, records *wire.Codec
	encoded          []byte
	pieces           []wire.Piece

	leader   process.ID
	changes  int
	digests  []uint64      // Of the batches, by instance from 1.
	inFlight int           // Messages of all loads.
	answered time.Duration // When the last of them was answered, or the first one sent.
	effort   uint64
	err      error
}

// sharedDisks is how many a variant with shared disks or memory has.
const sharedDisks = 3

// Start runs a new cluster until all its processes have had the same leader for a time. With a time of 0,
// it returns at once.
func Start(ctx context.Context, config Config, steady time.Duration) (*Cluster, error) {
	if config.Reads {
		config.Variant = survey.Retrofit(config.Variant)
	}
	c := &Cluster{
		config: config, world: sim.NewWorld(config.Processes, driver{&config}),
		random: rand.New(rand.NewPCG(config.Seed, 0)),
	}
	if err := c.makeCodecs(); err != nil {
		return nil, fmt.Errorf("%s: %w", config.Variant.Name, err)
	}
	c.world.Seed = config.Seed
	if v := config.Variant; v.Disks {
		access := 2 * config.Costs.Hop
		if !v.Memory {
			access += config.Costs.Fsync
		}
		c.world.Disks = sim.NewDisks(c.world, sharedDisks, func(int) time.Duration { return c.vary(access) })
	}
	for _, id := range c.world.All() {
		c.machines = append(c.machines, newMachine(c, id))
	}
	for _, m := range c.machines {
		m.connect()
	}
	c.world.Build = func(h *sim.Host) sim.Actor { return c.machines[h.Net().Self()-1].build(h) }
	for _, id := range c.world.All() {
		c.world.Start(id)
	}
	err := c.elect(ctx, steady)
	return c, err
}

func (c *Cluster) makeCodecs() (err error) {
	if c.config.Free { // A free machine encodes nothing.
		return nil
	}
	var packets, records []any
	for _, m := range c.config.Variant.Messages() {
		packets = append(packets, m)
	}
	for i, m := range seasons.Added() {
		packets = append(packets, wire.Added{Tag: wire.FirstAdded + wire.Tag(i), Type: m})
	}
	for _, r := range c.config.Variant.Records() {
		records = append(records, r)
	}
	if c.packets, err = wire.New(wire.Vmihailenco, packets...); err != nil {
		return err
	}
	c.records, err = wire.New(wire.Vmihailenco, records...)
	return err
}

// size is the length of an encoded packet. Long values are not copied for it.
func (c *Cluster) size(codec *wire.Codec, p retransmit.Packet) int {
	const longValue = 256
	var err error
	c.encoded, c.pieces, err = codec.AppendPacketPieces(c.encoded[:0], c.pieces[:0], p, longValue)
	if err != nil {
		c.fail(fmt.Errorf("a %T cannot be encoded: %w", p.Body, err))
	}
	bytes := len(c.encoded)
	for _, piece := range c.pieces {
		bytes += len(piece.Value)
	}
	c.effort++
	return bytes
}

func (c *Cluster) elect(ctx context.Context, steady time.Duration) error {
	if steady == 0 {
		return nil
	}
	for c.Now() < c.config.Patience+steady {
		before, changes := c.agreed(), c.changes
		if err := c.Pass(ctx, steady); err != nil {
			return err
		}
		if c.leader = c.agreed(); c.leader != 0 && c.leader == before && c.changes == changes {
			return nil
		}
	}
	return fmt.Errorf("no leader that all processes trust after %v of virtual time", c.Now())
}

// agreed is the leader of all processes, 0 if they do not agree.
func (c *Cluster) agreed() process.ID {
	leader := c.LeaderOf(1)
	differs := func(m *machine) bool { return c.LeaderOf(m.id) != leader }
	if slices.ContainsFunc(c.machines, differs) {
		return 0
	}
	return leader
}

// Leader is that of all processes. While they do not agree, it is the one that Start has found.
func (c *Cluster) Leader() process.ID { return cmp.Or(c.agreed(), c.leader) }

// LeaderOf is the leader as one process sees it, 0 if it knows none.
func (c *Cluster) LeaderOf(p process.ID) process.ID {
	leader, _ := c.machines[p-1].parts.Leader()
	return leader
}

// StableAt is how many messages have become stable at a process, if Load.Stable is called in this cluster.
func (c *Cluster) StableAt(p process.ID) int { return c.machines[p-1].stables }

// LeaderChanges counts how often any process has changed its leader.
func (c *Cluster) LeaderChanges() int { return c.changes }

// Now is the virtual time.
func (c *Cluster) Now() time.Duration { return c.world.Now() }

// Instances is how many have been delivered.
func (c *Cluster) Instances() uint64 { return uint64(len(c.digests)) }

// Effort grows with the real time that the simulation has taken, but is the same on every computer. A unit
// takes about a microsecond.
func (c *Cluster) Effort() uint64 { return c.world.Steps() + c.effort }

// Pass lets a virtual time pass.
func (c *Cluster) Pass(ctx context.Context, d time.Duration) error {
	return c.Run(ctx, c.Alarm(d))
}

// At calls do after a delay, outside all processes.
func (c *Cluster) At(d time.Duration, do func()) { c.world.At(d, do) }

// Alarm returns a condition for Run that holds from a delay on.
func (c *Cluster) Alarm(d time.Duration) (rung func() bool) {
	over := d == 0
	c.world.At(d, func() { over = true })
	return func() bool { return over }
}

// Run goes on until a condition holds, which it checks before each event.
func (c *Cluster) Run(ctx context.Context, until func() bool) error {
	const lookEvery = 1 << 13
	for c.err == nil && !until() {
		if c.world.Steps()%lookEvery == 0 {
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
			if c.config.Progress != nil {
				c.config.Progress(c.Now())
			}
		}
		if !c.world.Step() {
			return errors.New("all processes are idle for good: expected that they answer each message")
		}
		if c.inFlight > 0 && c.Now()-c.answered > c.config.Patience {
			return fmt.Errorf("none of %d messages in flight was answered in %v of virtual time",
				c.inFlight, c.config.Patience)
		}
	}
	return c.err
}

func (c *Cluster) fail(err error) {
	if c.err == nil {
		c.err = err
	}
}

// compare holds a delivered batch against that of the first process that has delivered the instance (M4).
func (c *Cluster) compare(p process.ID, l register.Instance, batch register.Value) {
	const bytesInEffort = 4 << 10
	c.effort += uint64(len(batch) / bytesInEffort)
	digest := xxh3.Hash(batch)
	for len(c.digests) < int(l) {
		c.digests = append(c.digests, 0)
	}
	if first := &c.digests[l-1]; *first == 0 {
		*first = digest
	} else if *first != digest {
		c.fail(fmt.Errorf("%v delivers another batch in instance %d than a process before it: "+
			"expected one order; paxon sim finds a short run that shows such a fault", p, l))
	}
}

// vary makes a cost up to a fifth higher or lower. Equal costs would keep the machines in lockstep.
func (c *Cluster) vary(d time.Duration) time.Duration {
	spread := d / 5
	if spread == 0 {
		return d
	}
	return d - spread + time.Duration(c.random.Int64N(int64(2*spread+1)))
}

// way is how long a packet travels from one machine to another, besides the time on their links.
func (c *Config) way(from, to process.ID) time.Duration {
	if c.RoundTrip == nil {
		return c.Costs.Hop
	}
	return c.Costs.Hop + c.RoundTrip(int(from-1), int(to-1))/2
}

// Reopen crashes a process and builds its parts again. It returns how much these have read of its storage.
// The cluster cannot run afterwards.
func (c *Cluster) Reopen(p process.ID) (records, bytes int) {
	s := &c.machines[p-1].store
	s.readRecords, s.readBytes = 0, 0
	c.world.Crash(p)
	c.world.Start(p)
	c.fail(errors.New("a process has crashed: expected a new cluster"))
	return s.readRecords, s.readBytes
}

// Usage is what a process has used since the start.
type Usage struct {
	// How long each was busy.
	Processor, Uplink, Downlink, Disk time.Duration

	PacketsSent, PacketsReceived int64
	BytesSent, BytesReceived     int64 // That have passed the links.
	Fsyncs                       int64
}

// Used returns the usage of each process, in the order of their numbers.
func (c *Cluster) Used() (all []Usage) {
	for _, m := range c.machines {
		u := m.used
		u.Processor, u.Disk = m.processor.busyUntil(c.Now()), m.disk.busyUntil(c.Now())
		u.Uplink, u.Downlink = m.uplink.busyUntil(c.Now()), m.downlink.busyUntil(c.Now())
		all = append(all, u)
	}
	return all
}

// device does one thing after the other.
type device struct {
	free time.Duration // When all that is booked will be done.
	busy time.Duration // The sum of all that was booked.
}

// book gives work that is ready now the next turn, and returns its end.
func (d *device) book(now, takes time.Duration) time.Duration {
	d.free, d.busy = max(d.free, now)+takes, d.busy+takes
	return d.free
}

func (d *device) busyUntil(now time.Duration) time.Duration { return d.busy - max(0, d.free-now) }

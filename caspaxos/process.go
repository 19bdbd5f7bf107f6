package caspaxos

import (
	"fmt"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// The spaces of this package in the Store of a process. Those before belong to total order broadcast.
const (
	cellSpace process.Space = iota + 2
	standingSpace
)

// Records lists the types of record, for codecs.
func Records() []process.Record { return []process.Record{Cell{}, Standing{}} }

// Options are the knobs of a process.
type Options struct {
	Retransmit retransmit.Config
	Limits     Limits
}

// DefaultOptions suit processes on one network with a round trip of some milliseconds at most.
func DefaultOptions() Options {
	o := Options{Retransmit: seasons.DefaultOptions().Retransmit, Limits: DefaultLimits()}
	o.Retransmit.Window = o.Limits.RetransmitWindow()
	return o
}

// Setting is what a process needs besides its host and options.
type Setting struct {
	// Initial is the configuration that the cluster began with.
	Initial Configuration
	// Rand is the process's own source of randomness.
	Rand process.Rand
	// Watch, Configured, Next, Removable and Unearned are those of Parts.
	Watch      func(key string, s State)
	Configured func(c Configuration)
	Next       func(c Configuration) (next Configuration, need Need, done bool)
	Removable  func(c register.Copy, tombstone register.Round) bool
	Unearned   func(epoch uint64)
}

// Process is one incarnation of a process: CASPaxos with links of its own, on the registers of a variant.
type Process struct {
	*CASPaxos
	links   retransmit.Module
	refused uint64
}

// Check returns an error if CASPaxos cannot use the registers of a variant.
func Check(v seasons.Variant) error {
	if v.Permission {
		return fmt.Errorf("caspaxos: on the registers of %s: expected a variant without fall: its "+
			"permission is for the next instance of a sequence, and here there is none", v.Name)
	}
	if v.Entangled {
		return fmt.Errorf("caspaxos: on the registers of %s, which work with the broadcast: expected a "+
			"variant such as paxos: here each key has registers of its own", v.Name)
	}
	if len(v.Own) > 0 {
		return fmt.Errorf("caspaxos: on the registers of %s: expected a variant without "+
			"parts that have messages of their own: here its registers run alone", v.Name)
	}
	return nil
}

// Build makes a process. It uses only the links and registers of a variant that has passed Check.
func Build(v seasons.Variant, h seasons.Host, o Options, s Setting) *Process {
	h = v.Needs(h)
	p := &Process{links: v.BuildLinks(h, o.Retransmit)}
	p.CASPaxos = Over(v, h, retransmit.Over[Message](p.links, h.Net), p.links.Kept, o.Limits, s)
	p.links.Deliver(p.route, p.Restarted)
	return p
}

// Over makes the CASPaxos of a process over existing links. Kept is that of Parts.
func Over(
	v seasons.Variant, h seasons.Host, net retransmit.Net[Message], kept func(by process.ID) int,
	l Limits, s Setting,
) *CASPaxos {
	h = v.Needs(h)
	parts := Parts{
		Net: net, Incarnation: h.Incarnation, Clock: h.Clock,
		Rand: s.Rand, Initial: s.Initial, Limits: l, Kept: kept,
		Watch: s.Watch, Configured: s.Configured, Next: s.Next,
		Removable: s.Removable,
		Unearned:  s.Unearned,
		Shared:    v.Disks,
		Registers: func(
			key string, net retransmit.Net[register.Message], disk process.Disk[register.Copy],
			c register.Config,
		) register.Array {
			h := h
			h.Store = nil
			if disk != nil {
				h.Store = oneDisk{disk}
			}
			if v.Disks {
				h.Disks, h.Clock = oneOfDisks{h.Disks, sharedNumber(key)}, stopped{}
			}
			return v.Registers(h, net, c)
		},
	}
	if h.Ordered != nil {
		parts.Stopwatch, _ = h.Clock.(process.Monotonic)
	}
	if h.Store != nil && !v.Disks {
		parts.Cells = process.DiskOf[Cell](h.Store, cellSpace)
		parts.Standings = process.DiskOf[Standing](h.Store, standingSpace)
	}
	return New(parts)
}

func (p *Process) route(from process.ID, m process.Message) (accepted bool) {
	of, ok := m.(Message)
	if !ok {
		panic("caspaxos: a message of another part")
	}
	accepted = p.CASPaxos.Receive(from, of)
	if !accepted {
		p.refused++
	}
	return accepted
}

// Receive takes a packet from another process, or from this one.
func (p *Process) Receive(from process.ID, packet retransmit.Packet) {
	p.links.Receive(from, packet)
}

// Reconnected is called by a host whose connection to another process is up again.
func (p *Process) Reconnected(to process.ID) { p.links.Reconnected(to) }

// Turn is called at the end of each iteration of the host's event loop. There is nothing to do.
func (*Process) Turn() {}

// Refused is how many messages were rejected, to be retried.
func (p *Process) Refused() uint64 { return p.refused }

// oneDisk is a Store for a single register.
type oneDisk struct{ process.Disk[register.Copy] }

func (d oneDisk) Put(_ process.Space, key uint64, record process.Record, done func()) {
	d.Disk.Put(key, record.(register.Copy), done)
}

func (d oneDisk) Forget(_ process.Space, below uint64) { d.Disk.Forget(below) }

func (d oneDisk) Stored(_ process.Space, yield func(key uint64, record process.Record) bool) {
	d.Disk.Stored(func(key uint64, c register.Copy) bool { return yield(key, c) })
}

// oneOfDisks are the shared disks as one register sees them: the blocks of its number are those of its only
// instance.
type oneOfDisks struct {
	process.Disks[register.Copy]
	number uint64
}

func (d oneOfDisks) Write(disk int, _ uint64, b register.Copy, done func()) (cancel func()) {
	return d.Disks.Write(disk, d.number, b, done)
}

func (d oneOfDisks) Read(
	disk int, _ uint64, done func(blocks []process.Block[register.Copy]),
) (cancel func()) {
	return d.Disks.Read(disk, d.number, done)
}

func (oneOfDisks) Forget(uint64) {}

// stopped is a clock that never fires. Summer's registers poll the disks for decisions in the next
// instance, and here is only one.
type stopped struct{}

func (stopped) After(time.Duration, func()) (cancel func()) { return func() {} }

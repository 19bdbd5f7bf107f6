package byzantine

import (
	"paxon/omega"
	"paxon/omega/views"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// The spaces of the season. Records on disks have these numbers. The copies are in that of the registers.
const (
	standingSpace process.Space = iota
	wishSpace
)

func records() []process.Record {
	return []process.Record{standingSpace: proven.Standing{}, wishSpace: views.Wish{}, proven.Copy{}}
}

// Parts are the parts of the season in one incarnation. Only the event loop may use them.
type Parts struct {
	Registers *proven.Registers
	Views     *views.Detector

	net       process.Net[proven.Message]
	store     process.Store
	broadcast *tob.TOB
}

// Of finds the parts. The host is the one that a constructor of the variant was given.
func Of(h seasons.Host) *Parts { return seasons.Meet[Parts](h) }

func newParts(h seasons.Host, net retransmit.Net[proven.Message]) seasons.Receiver[proven.Message] {
	if h.Signer == nil || h.Store == nil {
		panic("byzantine: a host without Signer or Store: expected both")
	}
	p := Of(h)
	p.net, p.store = net, h.Store
	return receiver{p}
}

type receiver struct{ *Parts }

func (r receiver) Receive(from process.ID, m proven.Message) (accepted bool) {
	r.Registers.Deliver(from, m)
	return true
}

func (receiver) Restarted(process.ID) {}

func (c Changes) registers(
	h seasons.Host, _ retransmit.Net[register.Message], regular register.Config,
) register.Array {
	p := Of(h)
	config := proven.Config{
		Rules:  c.steps(regular.Permission).Rules(len(h.Net.All())),
		Signer: h.Signer, Incarnation: h.Incarnation, Window: regular.Window, Witness: h.Witness,
		Copies:   seasons.CopiesOf[proven.Copy](h),
		Standing: process.DiskOf[proven.Standing](p.store, standingSpace),
		Force:    func(done func()) { h.History.Force(done) },
		Vouch:    func(v register.Value) proven.Digest { return proven.Digest(p.broadcast.Vouch(v)) },
		Digest:   func(v register.Value) proven.Digest { return proven.Digest(p.broadcast.Digest(v)) },
		Decided: func(l register.Instance, k register.Round, v register.Value) {
			p.broadcast.Receive(h.Net.Self(), tob.Decision{Instance: l, Round: k, Value: v})
		},
		Entered: func() { p.Views.Entered() },
		Pipe: func(to process.ID) *retransmit.Pipe {
			if p.broadcast == nil || p.broadcast.Pipe == nil {
				return nil
			}
			return p.broadcast.Pipe(to)
		},
	}
	if c.Registers != nil {
		c.Registers(h, &config)
	}
	p.Registers = proven.New(p.net, config)
	return p.Registers
}

func (c Changes) views(
	h seasons.Host, net process.Net[omega.Heartbeat], times omega.Config, hooks omega.Hooks,
) omega.Part {
	p, again := Of(h), h.Options.Retransmit.Interval/2
	times.Timeout = max(times.Timeout, 3*again) // A lost message must not cost the leader its view.
	config := views.Config{
		Config: times, Join: p.Registers.Liars + 1, Enter: 2*p.Registers.Liars + 1, Epoch: h.Heard,
		Witness: h.Witness,
	}
	if c.Views != nil {
		c.Views(h, &config)
	}
	w := &work{Registers: p.Registers, parts: p, patience: max(1, int(again/times.Interval))}
	p.Views = views.New(net, h.Clock, process.DiskOf[views.Wish](p.store, wishSpace), w, config, hooks)
	return p.Views
}

// wary makes a broadcast believe no single process.
func wary(regular func(seasons.Host, tob.Parts) *tob.TOB) func(seasons.Host, tob.Parts) *tob.TOB {
	return func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p := Of(h)
		if parts.Wary == nil {
			parts.Wary = &tob.Wary{Liars: p.Registers.Liars, Signer: h.Signer}
		}
		parts.Ballot, parts.NoDecisions = p.Registers.Round, true
		p.broadcast = regular(h, parts)
		return p.broadcast
	}
}

// work is the registers and the broadcast, as the views see them.
type work struct {
	*proven.Registers
	parts    *Parts
	patience int // After so many ticks, a message counts as lost.
	ticks    int
}

func (w *work) Begun() uint64 { return uint64(w.Registers.Begun()) }

func (w *work) Tick() (late int) {
	if w.ticks = (w.ticks + 1) % w.patience; w.ticks == 0 {
		w.Registers.Tick()
	}
	return w.parts.broadcast.Overdue(w.patience + 1) // A message's first tick may come at once.
}

package brokenmachine

import (
	"io"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

func olderClients(_ *rig.Replica, p *rig.Parts) { p.Files = &laggingFiles{Files: p.Files} }

type laggingFiles struct {
	state.Files
	before state.Head
}

func (f *laggingFiles) WriteImage(
	next register.Instance, head []byte, body func(io.Writer) error,
) (state.Base, error) {
	h, err := state.DecodeHead(head)
	if err != nil {
		return state.Base{}, err
	}
	f.before, h.Order.Clients, h.Sessions = h, f.before.Order.Clients, f.before.Sessions
	return f.Files.WriteImage(next, h.Encode(), body)
}

func truncatesEarly(r *rig.Replica, p *rig.Parts) {
	p.Worker = hastyWorker{p.Worker, func() { r.Part().TOB().Drop(r.Applied()) }}
}

type hastyWorker struct {
	replica.Worker
	drop func()
}

func (w hastyWorker) Snapshot(done func()) {
	w.drop()
	w.Worker.Snapshot(done)
}

func notForced(_ *rig.Replica, p *rig.Parts) {
	if p.Disk != nil {
		u := &unforced{Worker: p.Worker, Disk: p.Disk}
		p.Worker, p.Disk = u, u
	}
}

// unforced keeps a fetched image off the disk until the first write after its Restore has begun.
type unforced struct {
	replica.Worker
	process.Disk[rig.Folder]
	cached state.Base
}

func (u *unforced) Fetch(from process.ID, b state.Base, done func(bool)) {
	u.cached = b
	u.Worker.Fetch(from, b, done)
}

func (u *unforced) Restore(b state.Base, done func()) {
	u.cached = state.Base{}
	u.Worker.Restore(b, done)
}

func (u *unforced) Put(key uint64, f rig.Folder, done func()) {
	u.Disk.Put(key, f.Without(func(b state.Base) bool { return b == u.cached }), done)
}

// registers can be replaced by empty ones.
type registers struct {
	register.Array
	empty func() register.Array
}

func replaceable(v seasons.Variant) seasons.Variant {
	build := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		r := seasons.Meet[registers](h)
		r.Array = build(h, net, c)
		if h.Store != nil {
			h.Store = blankStore{h.Store}
		}
		r.empty = func() register.Array { return build(h, net, c) }
		return r
	}
	return v
}

type blankStore struct{ process.Store }

func (blankStore) Stored(process.Space, func(uint64, process.Record) bool) {}

func forgetsPromises(r *rig.Replica, p *rig.Parts) {
	p.Worker = thoroughWorker{p.Worker, func() {
		if leader, _ := r.Part().TOB().Leader.Leader(); leader == r.Self() {
			return // Its proposals would never return, which is another flaw.
		}
		a, next := seasons.Meet[registers](r.Host()), r.Part().TOB().Next()
		a.Array = a.empty()
		a.Forget(next)
		a.Settle(next)
	}}
}

type thoroughWorker struct {
	replica.Worker
	wipe func()
}

func (w thoroughWorker) Restore(b state.Base, done func()) {
	w.wipe()
	w.Worker.Restore(b, done)
}

package liar

import (
	"slices"
	"strconv"

	"paxon/omega"
	"paxon/omega/views"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/tob"
)

// burst is the most messages of a lie that is over at once.
const burst = 8

func (f forging) victims() []process.ID { return f.some(f.others, 1, len(f.others)) }

func forge(f forging) {
	for range 1 + f.below(burst) {
		f.send(f.message(f.below(types)), f.victims()...)
	}
}

func replay(f forging) {
	for range 1 + f.below(burst) {
		if m := pick(f.dice, f.memory.messages[f.below(types)].all...); m != nil {
			f.send(m, f.victims()...)
		}
	}
}

func flood(f forging) {
	const most = 64
	fresh, victims := f.oneIn(2), f.victims()
	for range 1 + f.below(min(most, 2*f.host.Options.Limits.Clients)) {
		if fresh {
			f.send(tob.Forward{Frames: f.signed(f.client(f.roll()>>48, f.next()), 1, "spam")}, victims...)
		} else {
			f.send(tob.Forward{Frames: f.request()}, f.victims()...)
		}
	}
}

// message forges a message of a type.
func (f forging) message(of int) process.Message {
	v, l := f.view(), f.instance()
	switch of {
	case anAccept:
		return f.accept(v, l, f.bytes())
	case aVerify:
		m := f.verify(v, l, f.digest(), pick(f.dice, nil, f.signature()))
		m.Signature = pick(f.dice, m.Signature, m.Signature, f.signature())
		return m
	case anAccepted:
		m := proven.Accepted{View: v, Instance: l, Digest: f.digest(), Again: f.oneIn(3)}
		m.Proposal = pick(f.dice, f.proposal(v, l, m.Digest), f.signature())
		return m
	case aFetch:
		return proven.Fetch{Instance: l, Digest: f.digest()}
	case aFetched:
		return proven.Fetched{Instance: l, Value: f.bytes()}
	case aStable:
		return pick(f.dice, f.stable(l), f.stable(l), pick(f.dice, f.memory.stables.all...))
	case aStatus:
		liars := f.some(f.All(), 0, len(f.All()))
		return proven.Status{View: v, Open: f.oneIn(2), Next: l, Stable: f.stable(f.instance()), Liars: liars}
	case aHeartbeat:
		return f.heartbeat(v)
	case aForward:
		return tob.Forward{Frames: f.bytes()}
	case aPull:
		return tob.Pull{Next: l}
	case anUpdate:
		return f.update(l)
	case aStray:
		return f.stray(l)
	}
	return f.proved(of, v, l)
}

// proved forges a message that carries proofs.
func (f forging) proved(of int, v process.View, l register.Instance) process.Message {
	own := pick(f.dice, v, f.ownView(v), f.ownView(v+process.View(len(f.All()))))
	switch of {
	case aViewChange:
		m := pick(f.dice, f.memory.changes.all...)
		m.View = pick(f.dice, m.View, v, v+1)
		return f.falsify(m)
	case aNewView:
		return f.newView(own)
	case aCountersign:
		o := pick(f.dice, f.memory.openings.all...)
		o.View = v
		return proven.Countersign{View: v, Signature: f.host.Signer.Sign(o.Statement())}
	case anOpen:
		m := proven.Open{Opening: pick(f.dice, f.memory.openings.all...), Checkpoint: f.checkpoint()}
		if f.oneIn(2) {
			forced := []proven.Forced{{Instance: l, Digest: f.digest()}}
			m.Opening = f.opening(own, m.Checkpoint.Next(), forced[:f.below(2)])
		}
		return m
	}
	return f.accusation(v, l)
}

// newView has the VIEWCHANGEs that the liar has seen for a view, its own, and any others as a filling.
func (f forging) newView(v process.View) proven.NewView {
	m := proven.NewView{View: v, Changes: []proven.ViewChange{f.falsify(proven.ViewChange{View: v})}}
	for _, exact := range []bool{true, false} {
		for _, c := range f.memory.changes.all {
			same := func(o proven.ViewChange) bool { return o.Signed.By == c.Signed.By }
			if len(m.Changes) < f.quorum() && (c.View == v || !exact) &&
				!slices.ContainsFunc(m.Changes, same) {
				m.Changes = append(m.Changes, c)
			}
		}
	}
	for len(m.Changes) < f.quorum() && !f.oneIn(4) {
		m.Changes = append(m.Changes, m.Changes[0])
	}
	slices.SortStableFunc(m.Changes, func(a, b proven.ViewChange) int { return bySigner(a.Signed, b.Signed) })
	return m
}

// accusation is evidence of true signatures that do not belong together, or of the liar's own.
func (f forging) accusation(v process.View, l register.Instance) proven.Evidence {
	proposal := func(of proven.Vote) proven.Proposal {
		return proven.Proposal{Digest: of.Digest, Signature: pick(f.dice, of.Proof...).Signature}
	}
	a, b := pick(f.dice, f.memory.votes.all...), pick(f.dice, f.memory.votes.all...)
	e := proven.Evidence{View: a.View, Instance: a.Instance, First: proposal(a), Second: proposal(b)}
	switch f.below(4) {
	case 0:
		e.Second = e.First
	case 1:
		e.Second.Signature = f.proposal(e.View, e.Instance, e.Second.Digest)
	case 2:
		e.View, e.Instance = v, l
	}
	return e
}

func (f forging) heartbeat(wish process.View) omega.Heartbeat {
	h := omega.Heartbeat{
		Hears: f.some(f.All(), 0, len(f.All())), Fit: f.oneIn(2),
		Trusts: process.ID(f.near(uint64(f.Self()))),
		Epochs: []process.Incarnation{process.Incarnation(f.near(1))},
		Progress: omega.Progress{
			Next: uint64(f.instance()), Highest: uint64(f.instance()), Stable: uint64(f.instance()),
		},
	}
	if f.oneIn(8) {
		h.Extras = []omega.Extra{{Of: pick(f.dice, views.Extra, "lease", ""), Bytes: f.bytes()}}
		return h
	}
	return wishing(h, wish)
}

// wishing replaces the wish of a heartbeat.
func wishing(h omega.Heartbeat, v process.View) omega.Heartbeat {
	isWish := func(e omega.Extra) bool { return e.Of == views.Extra }
	h.Extras = slices.DeleteFunc(slices.Clone(h.Extras), isWish)
	h.Extras = append(h.Extras, omega.Extra{Of: views.Extra, Bytes: strconv.AppendUint(nil, uint64(v), 10)})
	return h
}

func (f forging) update(first register.Instance) tob.Update {
	m := tob.Update{First: first, Next: f.instance() + burst}
	for range f.below(4) {
		m.Batches = append(m.Batches, f.bytes())
	}
	return m
}

// stray is a message that only the variants without liars send, or that a process sends to itself.
func (f forging) stray(l register.Instance) process.Message {
	k, value := register.Round{Number: uint64(f.view()), Process: f.Self()}, f.bytes()
	edit := tob.Configuration{Epoch: 1, From: l, Members: []process.ID{f.Self()}, Retired: f.others}.Batch()
	return pick[process.Message](f.dice,
		tob.Decision{Instance: l, Round: k, Value: value}, tob.Decision{Instance: l, Round: k},
		tob.Amend{Configuration: edit}, tob.Farewell{Configuration: edit}, tob.PullBase{},
		tob.Base{First: l, Checkpoint: tob.Checkpoint{Next: l}},
		f.accept(f.memory.view, l, edit), tob.Forward{Frames: edit}, proven.Resume{},
		register.Read{Instance: l, Round: k}, register.Write{Instance: l, Round: k, Value: value},
		register.NackWrite{Instance: l, Round: k, Higher: k},
	)
}

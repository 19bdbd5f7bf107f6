package brokenmachine

import (
	"io"
	"time"

	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// terms lists the replicas that break terms, versions or the agreed time.
func terms() []Part {
	rises := part("rise-by-one", "the version of one peer counts for all", "trap A12", nil, rig.Agreed)
	rises.Change.Whole = risesByOne
	deposes := part("term-by-one-link", "a candidate replaces a holder that only it cannot hear", "trap A11",
		nil, machinetest.Steady)
	deposes.Change.Whole = byOneLink
	clings := part("term-by-sign-of-life", "a holder that is heard keeps its term, although it cannot work",
		"", nil, rig.Working)
	clings.Change.Whole = bySignOfLife
	grabs := part("term-to-laggard", "a replica claims a term however far its machine lags", "",
		notesCampaign, rig.Working)
	grabs.Change.Whole = toLaggard
	all := []Part{
		part("term-checked-by-sender", "a job checks that it leads, and then sends a plain command",
			"trap A10", checkedBySender, rig.Fenced),
		part("job-before-claim", "a job begins before its claim is applied", "", beforeClaim, rig.Fenced),
		part("image-forgets-time", "an image lacks the agreed time", "", forgetsTime, rig.Imaged, rig.Agreed),
		deposes, rises,
		part("stamps-own-clock", "a replica stamps with its clock, whatever the members' clocks show",
			"", stampsOwnClock, machinetest.Near),
		clings, grabs,
	}
	for i := range all {
		all[i].Change.Terms = true
	}
	return all
}

func checkedBySender(_ *rig.Replica, p *rig.Parts) {
	p.InTerm = func(_ uint64, command []byte) state.Entry { return state.Entry{Command: command} }
}

func beforeClaim(r *rig.Replica, p *rig.Parts) {
	campaign := p.Campaign
	p.Campaign = func(tell func(uint64)) {
		tell(r.Agreed().Term.Number + 1)
		campaign(func(term uint64) {
			if term == 0 {
				tell(0)
			}
		})
	}
}

func stampsOwnClock(r *rig.Replica, p *rig.Parts) {
	if p.Stamp != nil && r.Part().Clocks().Own > 0 {
		p.Stamp = func() time.Time { return time.Unix(0, int64(r.Part().Clocks().Own)) }
	}
}

func forgetsTime(_ *rig.Replica, p *rig.Parts) { p.Files = timeless{p.Files} }

type timeless struct{ state.Files }

func (f timeless) WriteImage(l register.Instance, head []byte, w func(io.Writer) error) (state.Base, error) {
	h, err := state.DecodeHead(head)
	if err != nil {
		return state.Base{}, err
	}
	h.Agreed.Time = 0
	return f.Files.WriteImage(l, h.Encode(), w)
}

// byOneLink drops what peers say about the holder.
func byOneLink(v seasons.Variant) seasons.Variant {
	return rig.Rewire(v, func(h seasons.Host, net rig.PartNet, part rig.NewPart) rig.PartReceiver {
		return incredulous{part(h, net)}
	})
}

type incredulous struct{ rig.PartReceiver }

func (r incredulous) Receive(from process.ID, m replica.Message) bool {
	if s, ok := m.(replica.Stance); ok {
		s.Hears = 0
		m = s
	}
	return r.PartReceiver.Receive(from, m)
}

// bySignOfLife makes each REPORT of a peer repeat its last STANCE.
func bySignOfLife(v seasons.Variant) seasons.Variant {
	return rig.Rewire(v, func(h seasons.Host, net rig.PartNet, part rig.NewPart) rig.PartReceiver {
		return trusting{part(h, net), map[process.ID]replica.Stance{}}
	})
}

type trusting struct {
	rig.PartReceiver
	last map[process.ID]replica.Stance
}

func (r trusting) Receive(from process.ID, m replica.Message) bool {
	switch m := m.(type) {
	case replica.Stance:
		r.last[from] = m
	case replica.Report:
		if s, ok := r.last[from]; ok {
			r.PartReceiver.Receive(from, s)
		}
	}
	return r.PartReceiver.Receive(from, m)
}

// toLaggard makes a candidate claim the next term as soon as the holder has left.
func toLaggard(v seasons.Variant) seasons.Variant {
	return rig.Rewire(v, func(h seasons.Host, net rig.PartNet, part rig.NewPart) rig.PartReceiver {
		e := seasons.Meet[eager](h)
		e.PartReceiver, e.replica = part(h, net), rig.Of(h)
		return e
	})
}

type eager struct {
	rig.PartReceiver
	replica *rig.Replica
	seeks   bool // It has campaigned since its last claim.
}

func notesCampaign(r *rig.Replica, p *rig.Parts) {
	campaign, e := p.Campaign, seasons.Meet[eager](r.Host())
	p.Campaign = func(tell func(uint64)) {
		e.seeks = true
		campaign(tell)
	}
}

func (e *eager) Receive(from process.ID, m replica.Message) bool {
	t := e.replica.Agreed().Term
	if s, ok := m.(replica.Stance); ok && e.seeks && from == t.Holder && s.Left >= t.Number {
		e.seeks = false
		claim := state.Claim(t.Number).Append(state.BeginParcel(nil, 0))
		e.replica.Part().TOB().Broadcast(claim, func(tob.Outcome) {})
	}
	return e.PartReceiver.Receive(from, m)
}

// risesByOne makes the version in a STANCE count for all peers.
func risesByOne(v seasons.Variant) seasons.Variant {
	return rig.Rewire(v, func(h seasons.Host, net rig.PartNet, part rig.NewPart) rig.PartReceiver {
		return hasty{part(h, net), net}
	})
}

type hasty struct {
	rig.PartReceiver
	net rig.PartNet
}

func (r hasty) Receive(from process.ID, m replica.Message) bool {
	s, ok := m.(replica.Stance)
	if !ok || s.Version == 0 {
		return r.PartReceiver.Receive(from, m)
	}
	for _, p := range r.net.All() {
		r.PartReceiver.Receive(p, s)
	}
	return true
}

package replica

import (
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// How a replica comes back by an image. Here p3 needs instance 5, and the others keep only those from 80 on:
//
//	p2 → p3   REPORT(first=L80)
//	p3 → p2   WANT(L6)
//	p2 → p3   BASE(L90)           p2 has written an image, if it had none from 80 on
//	          Worker.Fetch        the image is durable at p3
//	          tob.TOB.Install     p3 votes and pulls from 90 on,
//	          Worker.Restore      while its machine reads the image

// source is the peer that is asked for an image. It stays the same for some failures, because a fetch of the
// same image resumes.
type source struct {
	id       process.ID
	failures int
}

const maxFailures = 3

// loan is an image that a peer wants or fetches, and the history behind it. Without that history the peer
// would need one image after the other.
type loan struct {
	from  register.Instance // The history stays from here on, until the peer has pulled it.
	least register.Instance // The peer waits for a new image of at least this instance, if it is not 0.
	image state.Base
	left  int // For so long the loan lasts without progress.
	// fetched counts the bytes that the peer receives. Beyond a few times the image, they are no
	// progress: a peer with a full disk would hold the history for ever.
	fetched int64
}

func (l *loan) open() bool { return l.left > 0 }

// needs is the first instance that must stay for a peer with this report.
func (l *loan) needs(r Report) register.Instance {
	if l.least > 0 { // The history must not pass the new image before it is lent.
		return l.from
	}
	return max(l.from, r.Next)
}

// extend renews the loan if the peer has made progress between two reports. It ends the loan of a peer that
// has got on without the image that it asked for.
func (l *loan) extend(before, now Report, by int) {
	if l.least > 0 && min(now.Applied, now.Next) >= l.least {
		*l = loan{}
	}
	if !l.open() || l.least > 0 {
		return
	}
	more := max(now.Fetched-before.Fetched, 0)
	if l.fetched += more; now.Next > before.Next || more > 0 && l.fetched <= maxFailures*l.image.Size {
		l.left = by
	}
}

func (l *loan) age() {
	if l.left--; !l.open() {
		*l = loan{}
	}
}

// Lacks reports whether the replica cannot go on without an image.
func (p *Part) Lacks() bool { return p.worker != nil && p.needs(p.view()) > 0 }

// needs returns the least Next of an image that this replica needs, or 0 if it needs none.
func (p *Part) needs(v view) register.Instance {
	switch {
	case p.dropped(v.next):
		return v.next + 1
	case v.stranded():
		return v.first
	case v.stuck:
		return v.applied.Next + 1
	}
	return 0
}

// dropped reports whether some peers have delivered an instance, and none of them keeps it.
func (p *Part) dropped(l register.Instance) bool {
	if p.byzantine != nil {
		return p.droppedWarily(l)
	}
	ahead := func(q *peer) bool { return q.up > 0 && q.report.Next > l }
	helps := func(q *peer) bool { return ahead(q) && q.report.First <= l }
	return slices.ContainsFunc(p.peers, ahead) && !slices.ContainsFunc(p.peers, helps)
}

// lends reports whether a peer can write an image with at least this Next.
func (p *Part) lends(q *peer, least register.Instance) bool {
	return q.up > 0 && q.stuck < p.silence && q.report.Applied >= max(least, q.report.First)
}

// lenders returns the peers that can write an image with at least this Next.
func (p *Part) lenders(least register.Instance) (able []process.ID) {
	for _, q := range p.peers {
		if p.lends(q, least) {
			able = append(able, q.id)
		}
	}
	return able
}

// lags is omega.Hooks.Lags. A leader that waits for an image would stall all processes during the transfer.
func (p *Part) lags(behind process.ID) bool {
	q := p.peer(behind)
	return q != nil && p.worker != nil && p.dropped(p.tob.Next()) && p.lends(q, p.tob.Next()+1)
}

// want asks for an image, if one is needed.
func (p *Part) want(v view) {
	least := p.needs(v)
	if least == 0 {
		p.source = source{}
	}
	if p.busy || least <= v.image.Next {
		return
	}
	able := p.lenders(least)
	leader, _ := p.tob.Leader.Leader()
	switch i := slices.Index(able, p.source.id); {
	case len(able) == 0:
		return
	case i < 0: // A follower has less to do than the leader.
		p.source = source{id: able[(slices.Index(able, leader)+1)%len(able)]}
	case p.source.failures >= maxFailures:
		p.source = source{id: able[(i+1)%len(able)]}
	}
	p.net.Send(p.source.id, Want{least})
	if left := p.transfer.left; left != p.source.id && slices.Contains(able, left) {
		p.net.Send(left, Want{least})
	}
}

func (p *Part) onWant(q *peer, m Want) {
	v := p.view()
	if least := max(m.Least, v.first); v.image.Next < least {
		q.lacks = m.Least
		if p.pause.lasts() {
			p.decline(q)
			return
		}
		q.loan = loan{from: v.first, least: least, left: p.silence}
		p.step()
		return
	}
	if q.loan.image != v.image {
		q.loan = loan{from: v.image.Next, image: v.image, left: p.silence}
	}
	p.net.Send(q.id, Base{v.image})
}

func (p *Part) onBase(q *peer, m Base) {
	if m.Image.Next == 0 && q.id == p.source.id { // The peer cannot write an image.
		p.source.failures = maxFailures
	}
	v := p.view()
	if least := p.needs(v); p.busy || least <= v.image.Next || m.Image.Next < least {
		return
	}
	p.fetch(q.id, m.Image)
}

// install makes the broadcast skip to an image that is durable here.
func (p *Part) install(b state.Base) {
	p.busy = true
	p.worker.Checkpoint(b, func(c tob.Checkpoint, ok bool) {
		p.busy = ok && p.tob.Install(c, p.idle)
	})
}

package replica

import (
	"crypto/sha256"
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// How a replica comes back by an image, among processes that lie. Here p4 needs instance 5, and p3 lies:
//
//	p1 → p4   VOUCH(L90=5e1f)
//	p2 → p4   VOUCH(L90=5e1f)      f + 1 equal proofs confirm an image, with the checkpoint in it
//	p3 → p4   VOUCH(L90=5e1f)
//	p4 → all  WANT(L90)            in each interval: keep this image, and the history behind it
//	          Notary.FetchProven   from p3, which fails; then from p1
//
// The rest is as without liars (fetch.go). If no image is confirmed, p4 sends RENEW.

// seeking is the state of looking for an image.
type seeking struct {
	next    register.Instance // The broadcast was here in the last interval.
	stalled int               // For so long it has stayed there, although a correct peer was ahead.

	image    register.Instance // It was chosen last. It is 0 once this replica has caught up behind it.
	source   process.ID        // The last one that was tried.
	failures int               // Since the last image.
}

const (
	// loanFactor bounds the history behind a lent image, as a multiple of the distance between images.
	loanFactor = 8
	// maxRound bounds the rounds that Notary.FetchProven counts.
	maxRound = 10
)

func (p *Part) receiveWarily(q *peer, m Message) {
	switch m := m.(type) {
	case Report:
		p.onReport(q, m)
	case Vouch:
		if m.sound() {
			q.vouched = m.Images
		}
	case Renew:
		p.onRenew(m)
	case Want:
		p.lendWarily(q, m)
	case Compare:
		if !q.compared { // The answer is long.
			q.compared = true
			p.onCompare(q, m)
		}
	case Sums:
		p.onSums(q, m)
	}
}

// sound reports whether a correct replica may have sent the message.
func (m Vouch) sound() bool {
	before := register.Instance(0)
	for _, proof := range m.Images {
		if proof.Image.Next <= before || len(proof.Digest) != sha256.Size {
			return false
		}
		before = proof.Image.Next
	}
	return len(m.Images) <= maxImages
}

// ahead counts the peers that claim to have delivered an instance, and those of them that claim to keep it.
func (p *Part) ahead(l register.Instance) (ahead, keeping int) {
	for _, q := range p.peers {
		if q.up > 0 && q.report.Next > l {
			if ahead++; q.report.First <= l {
				keeping++
			}
		}
	}
	return ahead, keeping
}

// droppedWarily is dropped among liars. A liar may claim a history and never send it, or deny one. So one
// truncated history counts, but only once pulling has brought nothing for a time-out.
func (p *Part) droppedWarily(l register.Instance) bool {
	ahead, keeping := p.ahead(l)
	s := &p.byzantine.seeking
	return s.next == l && s.stalled >= p.timeout && ahead > max(p.byzantine.liars, keeping)
}

// seek fetches a confirmed image, if one is needed.
func (p *Part) seek(v view) {
	s := &p.byzantine.seeking
	ahead, _ := p.ahead(v.next)
	if s.stalled = min(s.stalled+1, p.timeout); s.next != v.next || ahead <= p.byzantine.liars {
		s.next, s.stalled = v.next, 0
	}
	least := p.needs(v)
	if !p.busy && least > v.image.Next {
		p.fetchProven(least)
	}
	if least == 0 && !p.busy && ahead <= p.byzantine.liars {
		s.image = 0
	}
	if s.image > 0 {
		p.sendAll(Want{s.image})
	}
}

// fetchProven tries the next source of the newest confirmed image.
func (p *Part) fetchProven(least register.Instance) {
	s := &p.byzantine.seeking
	proof, sources := p.confirmed(least)
	if len(sources) == 0 {
		p.sendAll(Renew{anyCut})
		return
	}
	i, _ := slices.BinarySearch(sources, s.source+1)
	p.busy, s.image, s.source = true, proof.Image.Next, sources[i%len(sources)]
	p.byzantine.notary.FetchProven(s.source, proof, s.failures/len(p.peers), func(ok bool) {
		if s.failures = min(s.failures+1, maxRound*len(p.peers)); ok {
			s.failures = 0
		}
		p.idle()
	})
}

// confirmed returns the newest image of at least some Next for which a correct peer vouches, and all peers
// that do, in ascending order. Peers that are down do not count, because they lend no history.
func (p *Part) confirmed(least register.Instance) (newest state.Proof, sources []process.ID) {
	for _, q := range p.peers {
		for _, proof := range q.vouched {
			if proof.Image.Next < max(least, newest.Image.Next+1) {
				continue
			}
			if all := p.vouchers(proof); len(all) > p.byzantine.liars {
				newest, sources = proof, all
			}
		}
	}
	slices.Sort(sources)
	return newest, sources
}

func (p *Part) vouchers(proof state.Proof) (all []process.ID) {
	for _, q := range p.peers {
		if q.up > 0 && slices.Contains(q.vouched, proof) {
			all = append(all, q.id)
		}
	}
	return all
}

// lendWarily keeps an image and the history behind it for a peer. It lends only an image that it keeps anyway
// at that time, so a liar cannot renew a loan that has run out.
func (p *Part) lendWarily(q *peer, m Want) {
	w := p.byzantine
	if q.loan.open() && q.loan.from == m.Least {
		q.loan.left = p.silence
	} else if i, found := findProof(w.proofs, m.Least); found {
		b := w.proofs[i].Image
		q.loan = loan{from: b.Next, image: b, left: p.silence}
		q.term = term{p.view().applied.Bytes + loanFactor*p.distance(b), p.silence}
	}
}

// term ends a loan, whatever progress its peer claims.
type term struct {
	bytes int64 // The Progress.Bytes at which the loan runs out.
	grace int   // For so long it does not.
}

// ageWarily ends a loan that has run out, or that holds up Truncate.
func (p *Part) ageWarily(q *peer, v view) {
	q.compared, q.term.grace = false, max(q.term.grace-1, 0)
	if q.term.grace == 0 && (v.applied.Bytes >= q.term.bytes || q.loan.from < p.keeping.asked) {
		q.loan = loan{}
	}
}

package replica

import (
	"paxon/machine/state"
	"paxon/tob"
)

// digests is the state of comparing the digests of states. Each STANCE has the last one of its sender.
type digests struct {
	at     tob.Position // Of the last digest here.
	age    int          // So long ago it was taken, or asked for.
	asking bool
	told   bool // The Worker knows that it differs.
}

// tickDigest compares the last digest with those of the peers, and asks for the next one if that is due.
func (p *Part) tickDigest(own state.Digest) {
	d := &p.digests
	if p.config.DigestEvery == 0 {
		return
	}
	if d.at != own.At {
		d.at, d.age, d.told = own.At, 0, false
	}
	if d.age++; d.age > max(int(p.config.DigestEvery/p.interval), fresh) && !d.asking {
		d.age, d.asking = 0, true
		p.order(func(bool) { d.asking = false }, state.AskDigest())
	}
	e := &DiffersError{Process: p.net.Self(), At: own.Position(), States: true}
	for _, q := range p.peers {
		// A later build may lay out the same state in another way.
		switch s := q.stance; {
		case s.Version != p.config.Version:
			q.otherState = false
		case s.Digest.At == own.At:
			q.otherState = s.Digest != own
			if q.otherState {
				e.Peers = append(e.Peers, q.id)
			}
		}
	}
	if own == (state.Digest{}) || len(e.Peers) < max(p.Askers(), 1) {
		return
	}
	if e.Majority = p.outvote(e.Peers); e.Majority || !d.told {
		d.told = true
		p.worker.Differs(e)
	}
}

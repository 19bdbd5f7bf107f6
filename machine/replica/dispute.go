package replica

import (
	"fmt"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// DisputeError says that replicas have written different images at one cut. Such an image is never confirmed,
// so a replica that has fallen behind the history cannot catch up.
type DisputeError struct {
	Cut       register.Instance
	Processes []process.ID // Their images are not all the same.
	// Certain says that two correct replicas differ. Otherwise a liar may be the cause.
	Certain bool
}

func (e *DisputeError) Error() string {
	unless := ""
	if !e.Certain {
		unless = ", unless one of them lies"
	}
	return fmt.Sprintf("machine: %v have different snapshots of instance %d: expected the same bytes: "+
		"the Snapshot of the machine is not deterministic%s: no replica can catch up by such a snapshot: "+
		"remove map order from it (machine.StructImage sorts keys, encoding/gob does not)",
		e.Processes, e.Cut, unless)
}

// dispute is the state of reporting different images.
type dispute struct {
	unconfirmed int  // For so long this replica has needed an image, and found none confirmed.
	told        bool // The Notary knows. It hears again after a cut on which the replicas agree.
}

// findDispute compares the images of the peers: with the own ones, or with each other if this replica waits
// for one. Liars alone cannot make it report anything to a replica that keeps up.
func (p *Part) findDispute(v view) {
	w, d := p.byzantine, &p.byzantine.dispute
	var e *DisputeError
	if d.unconfirmed = min(d.unconfirmed+1, p.silence); p.busy || p.needs(v) <= v.image.Next {
		d.unconfirmed = 0
	}
	if d.unconfirmed == p.silence {
		e = p.disputeOfPeers(p.needs(v))
	} else if len(w.proofs) > 0 {
		own := w.proofs[len(w.proofs)-1]
		if others := p.dissenters(own); len(others) > w.liars {
			e = &DisputeError{own.Image.Next, append(others, p.net.Self()), true}
		} else if len(p.vouchers(own)) >= len(p.peers)-w.liars {
			d.told = false
		}
	}
	if e != nil && !d.told {
		d.told = true
		w.notary.Disputes(e)
	}
}

// disputeOfPeers finds a cut that is not confirmed, although enough peers have an image of it.
func (p *Part) disputeOfPeers(least register.Instance) *DisputeError {
	for _, q := range p.peers {
		for _, proof := range q.vouched {
			same, others := p.vouchers(proof), p.dissenters(proof)
			all := len(same) + len(others)
			if proof.Image.Next >= least && len(same) <= p.byzantine.liars && all > p.byzantine.liars {
				return &DisputeError{Cut: proof.Image.Next, Processes: append(same, others...)}
			}
		}
	}
	return nil
}

// dissenters are the peers that vouch for another image of the same cut.
func (p *Part) dissenters(proof state.Proof) (all []process.ID) {
	for _, q := range p.peers {
		if i, found := findProof(q.vouched, proof.Image.Next); found && q.up > 0 && q.vouched[i] != proof {
			all = append(all, q.id)
		}
	}
	return all
}

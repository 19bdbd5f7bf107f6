package replica

import "paxon/register"

// A replica treats a batch that it cannot read as a bound of its history. The usual rules then apply, also at
// peers of earlier builds:
//
//   - If the batch is applied, the history begins behind it. So the replica saves its machine, and a peer
//     that needs the batch fetches an image, unless another process has the batch.
//   - If the applier waits for the batch, the history ends before it. The replica needs a later image. It
//     still lends its own state, which may take a peer past the damage there.

// Damaged is a Worker whose history may have batches that cannot be read.
type Damaged interface {
	// Unreadable returns some intervals, each as its first and last instance. A read has failed at both.
	Unreadable() [][2]register.Instance
}

// readable narrows a view to the history that can be read.
func (p *Part) readable(v view) view {
	d, ok := p.worker.(Damaged)
	if !ok || v.stranded() {
		return v
	}
	for _, in := range d.Unreadable() {
		if first, last, applied := in[0], in[1], v.applied.Next; first <= applied {
			v.first, v.stuck = max(v.first, min(last+1, applied)), v.stuck || applied <= last
		}
	}
	return v
}

// reach is the instance that the applier can reach without an image, as far as that is known.
func (v view) reach() register.Instance {
	if v.stuck {
		return v.applied.Next
	}
	return v.next
}

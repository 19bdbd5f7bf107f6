package replica

import (
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
)

// keeping is the state of saving the machine and of dropping its history.
type keeping struct {
	window
	saved int64             // Progress.Bytes when the machine was last saved or restored.
	asked register.Instance // The highest argument of Truncate.

	pruning bool
	pruned  register.Instance // The arguments of the last Worker.Prune.
	lent    []state.Base
}

// durable reports whether the machine stores its state itself.
func (v view) durable() bool { return v.applied.Synced > 0 }

// saved is the instance from which a restart needs the history.
func (v view) saved() register.Instance {
	if v.durable() {
		return v.applied.Synced
	}
	return max(v.image.Next, 1)
}

// DropsBehindImages reports whether the history grows without images. That of a Durable machine does so only
// in a variant with liars, where a certified image bounds it.
func (p *Part) DropsBehindImages() bool {
	return p.worker != nil && (p.byzantine != nil || !p.view().durable())
}

// Lacking returns the peers that have asked for a new image, and have not caught up. They may be down.
func (p *Part) Lacking() (peers []process.ID) {
	for _, q := range p.peers {
		if q.lacks > 0 {
			peers = append(peers, q.id)
		}
	}
	return peers
}

// Truncate saves the machine soon, and then drops the history below an instance that is applied. It
// disregards RetainBytes.
func (p *Part) Truncate(below register.Instance) {
	p.keeping.asked = max(p.keeping.asked, below)
	p.tob.CheckpointSoon()
	p.step()
}

// due reports whether the machine must be saved, if that should happen every so many bytes. An image below
// the history is the sign of a newer one that was damaged.
func (p *Part) due(v view, every int64) bool {
	return v.saved() < v.applied.Next &&
		(v.applied.Bytes-p.keeping.saved >= every || v.saved() < max(v.first, p.keeping.asked))
}

// snapshotIfDue writes an image for a peer, or once the history is as large as the last image. So images
// cost about one more write of each byte.
func (p *Part) snapshotIfDue(v view) {
	wanted := slices.ContainsFunc(p.peers, func(q *peer) bool {
		return v.image.Next < q.loan.least && q.loan.least <= v.applied.Next
	})
	if p.pause.lasts() || !wanted && (v.durable() || !p.due(v, max(p.config.ImageBytes, v.image.Size))) {
		return
	}
	before := p.keeping.saved
	if !v.durable() {
		p.keeping.saved = v.applied.Bytes
	}
	p.snapshot(v, func(ok bool) {
		if !ok && !v.durable() {
			p.keeping.saved = before
		}
	})
}

func (p *Part) syncIfDue(v view) {
	// After the first sync of a whole history, a start notices an empty database.
	first := v.applied.Synced == v.applied.Moved+1 && v.applied.Next > v.applied.Synced
	due := first || p.due(v, p.config.ImageBytes) || v.applied.MarkBytes >= state.SyncMarkBytes
	if !due || !v.durable() || p.syncing {
		return
	}
	p.syncing, p.keeping.saved = true, v.applied.Bytes
	p.worker.Sync(func() {
		p.syncing = false
		p.step()
	})
}

// truncate drops the history that neither a restart nor a loan needs, nor a peer that cannot fetch an
// image. Other peers do not count (SM5).
func (p *Part) truncate(v view) {
	k := &p.keeping
	k.retain(size{v.applied.Next, v.applied.Bytes}, p.config.RetainBytes)
	below := min(v.saved(), v.applied.Next, max(k.retained, k.asked))
	if p.byzantine != nil {
		below = min(below, p.byzantine.certified)
	}
	for _, q := range p.peers {
		l, r := &q.loan, q.report
		if l.least == 0 && min(r.Applied, r.Next) >= l.from { // The peer has restored the image.
			if l.image = (state.Base{}); r.Next >= k.retained {
				*l = loan{}
			}
		}
		if l.open() {
			below = min(below, l.needs(r))
		}
		if q.build.earlier() {
			below = min(below, q.build.durable)
		}
	}
	if p.tob.Drop(below) < min(below, k.asked) { // The machine may have been ahead of the broadcast.
		p.tob.CheckpointSoon()
	}
}

// prune removes the images that are neither lent, vouched for nor the newest. That one goes too if the
// history has passed it.
func (p *Part) prune(v view) {
	var lent []state.Base
	if p.byzantine != nil {
		lent = p.keptImages(v)
	}
	for _, q := range p.peers {
		if q.loan.image.Next > 0 {
			lent = append(lent, q.loan.image)
		}
	}
	k, below := &p.keeping, v.image.Next
	if v.durable() && !v.stranded() && 0 < below && below < v.first {
		below++
	}
	if k.pruning || below == k.pruned && slices.Equal(lent, k.lent) {
		return
	}
	k.pruning, k.pruned, k.lent = true, below, lent
	p.worker.Prune(below, lent, func() { k.pruning = false })
}

package replica

import (
	"paxon/machine/state"
	"paxon/process"
)

// transfer follows the fetch of an image, to leave a peer that has frozen or lost its machine. The connection
// to such a peer fails only after Config.Silence, and this replica applies nothing meanwhile.
//
// Another peer has another image, so all that was fetched is then lost. Therefore the replica first waits for
// as long as the transfer has taken so far.
type transfer struct {
	image   state.Base
	from    process.ID // It is 0 between two fetches.
	fetched int64      // Worker.Fetched at the last tick.
	lasted  int        // The intervals in which the peer was up or sent bytes.
	silent  int        // The intervals since the last of those.
}

// fetch copies an image from a peer. A fetch of the same image as the last one resumes.
func (p *Part) fetch(from process.ID, image state.Base) {
	t := &p.transfer
	if t.image != image {
		*t = transfer{image: image}
	}
	t.from = from
	t.silent = 0
	p.busy = true
	p.worker.Fetch(from, image, func(ok bool) {
		t.from = 0
		if !ok {
			p.source.failures = min(p.source.failures+1, maxFailures)
		}
		p.idle()
	})
}

// watchTransfer cancels a fetch whose peer has been silent for too long, if another peer can lend an image.
func (p *Part) watchTransfer(v view) {
	t := &p.transfer
	if t.from == 0 {
		return
	}
	fetched := p.worker.Fetched()
	if q := p.peer(t.from); fetched != t.fetched || q != nil && q.up > 0 {
		t.fetched = fetched
		t.lasted = min(t.lasted+1, p.silence)
		t.silent = 0
		return
	}
	t.silent = min(t.silent+1, p.silence)
	if least := p.needs(v); t.silent > t.lasted && least > 0 && len(p.lenders(least)) > 0 {
		t.from = 0
		p.worker.CancelFetch()
	}
}

package replica

import (
	"paxon/machine/state"
	"paxon/process"
)

// transfer follows the fetches of an image, to leave a peer that has frozen or lost its machine. The
// connection to such a peer fails only after Config.Silence, and this replica applies nothing meanwhile.
//
// Another peer has another image, so all that was fetched is then lost. Therefore the replica first waits for
// as long as it has fetched so far, from any peer. That wait doubles with each peer that it leaves.
//
// The next peer may have to write an image first, which can take minutes. If the peer that was left comes
// back meanwhile, the replica asks both, and takes the first offer. A fetch of the old image resumes.
type transfer struct {
	from    process.ID // It is 0 between two fetches.
	left    process.ID // The peer of a cancelled fetch, until the next fetch begins.
	fetched int64      // Worker.Fetched at the last tick.
	lasted  int        // The intervals of all fetches since the last one that succeeded.
	silent  int        // In so many of the last ones, the peer was down and sent no bytes.
}

// A pause below Config.Silence / leastWait cancels no fetch, because the next peer may be slower.
const leastWait = 6

// fetch copies an image from a peer.
func (p *Part) fetch(from process.ID, image state.Base) {
	t := &p.transfer
	if from == t.left {
		p.source = source{id: from}
	}
	t.from = from
	t.left = 0
	t.silent = 0
	p.busy = true
	p.worker.Fetch(from, image, func(ok bool) {
		t.from = 0
		if ok {
			*t = transfer{}
		} else {
			p.source.failures = min(p.source.failures+1, maxFailures)
		}
		p.idle()
	})
}

// watchTransfer cancels a fetch whose peer has been silent for too long. Silence counts only while another
// peer can lend an image, because otherwise this process may be the one that is cut off.
func (p *Part) watchTransfer(v view) {
	t := &p.transfer
	if t.from == 0 {
		return
	}
	t.lasted++
	t.silent++
	fetched := p.worker.Fetched()
	q := p.peer(t.from)
	heard := fetched != t.fetched || q != nil && q.up > 0
	t.fetched = fetched
	if least := p.needs(v); heard || least == 0 || len(p.lenders(least)) == 0 {
		t.silent = 0
	}
	if t.silent > max(t.lasted-t.silent, p.silence/leastWait) {
		t.left = t.from
		t.from = 0
		p.worker.CancelFetch()
	}
}

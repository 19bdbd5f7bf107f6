package replica

import (
	"math"
	"slices"

	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Among processes that lie, replicas write images only at cuts (state.Ask), and vouch for them to all:
//
//	p1 → all  RENEW             p1 is due. It asks for a cut, and so does each peer that has rested
//	          Worker.Snapshot   at the cut, at each replica
//	all → all VOUCH(L90=5e1f)   with n − f of these, the image is certified: older images and history may go
//
// So f + 1 correct replicas hold an image before the history goes. They could not agree on one afterwards.
// While a replica waits for an image and a liar is silent, no quorum is left to order the asks.

// Notary is the further work of a replica among processes that lie. It has the rules of a Worker.
type Notary interface {
	// Images returns all images, in ascending order.
	Images() []state.Base
	// Prove computes the proof of an image. Without ok, the image was damaged.
	Prove(b state.Base, done func(p state.Proof, ok bool))
	// Pass is state.Applier.Pass. Worker.Snapshot passes too, once it has captured the state.
	Pass(done func())
	// FetchProven copies the image of a proof from a peer. With ok, it has that digest and is durable. The
	// fetch fails after a time that grows with the image, and doubles with each round, counted from 0.
	FetchProven(from process.ID, p state.Proof, round int, done func(ok bool))
	// Disputes tells that replicas have different images of one cut.
	Disputes(e *DisputeError)
}

// byzantine is the state of a part among processes that lie.
type byzantine struct {
	notary Notary
	liars  int

	proofs    []state.Proof // Of the images that are kept, in ascending order.
	proving   bool
	certified register.Instance // The newest of them that n − f replicas have had, at least 1.

	imaged  int64             // Progress.Bytes at the last image.
	writing bool              // An image is being written.
	rest    int               // For so long a RENEW is ignored.
	quiet   int               // For so long no image was written, up to Part.silence.
	asked   register.Instance // The ask for the cut after asked − 1 is in flight, or delivered.

	seeking seeking
	dispute dispute
}

// AskBytes bounds the history that one ask takes. Late asks alone must not make an image due. So among liars,
// Config.ImageBytes counts as at least so much for each replica.
const AskBytes = 256

const (
	// maxImages bounds the images that a replica vouches for. It is reached only while none becomes
	// certified.
	maxImages = 4
	// restFactor is how much longer a replica rests than it writes. So liars cost a ninth of the time.
	restFactor = 8
	// anyCut is the Renew.Cut of a replica that is too far behind to know the last cut.
	anyCut = register.Instance(math.MaxUint64)
)

// StartWarily is Start for a variant with liars. With other variants, it does not use the Notary.
func (p *Part) StartWarily(c Config, w Worker, n Notary, started func()) {
	if p.tob.Wary != nil {
		p.byzantine = &byzantine{notary: n, liars: p.tob.Wary.Liars, certified: 1}
	}
	p.start(c, w, started)
}

// Askers is the state.Config.Askers of this process.
func (p *Part) Askers() int {
	if p.tob.Wary == nil {
		return 0
	}
	return p.tob.Wary.Liars + 1
}

// Held tells the part that the applier waits at a cut. Otherwise the part finds that out an interval later.
func (p *Part) Held() {
	if p.worker != nil {
		p.step()
	}
}

// tickWarily sends VOUCH, and asks for a cut if one is due.
func (p *Part) tickWarily(v view) {
	w := p.byzantine
	if w.writing {
		w.rest += restFactor
	} else {
		w.rest, w.quiet = max(w.rest-1, 0), min(w.quiet+1, p.silence)
	}
	p.sendAll(Vouch{slices.Clone(w.proofs)})
	if !p.busy && !p.pause.lasts() && !v.stranded() && p.cutDue(v) && p.needs(v) == 0 {
		p.ask(v)
		p.sendAll(Renew{v.applied.Cut})
	}
	p.seek(v)
	p.findDispute(v)
}

// cutDue reports whether this replica needs a new image. An image that does not become certified is replaced
// only for Truncate.
func (p *Part) cutDue(v view) bool {
	w, newest := p.byzantine, max(v.image.Next, 1)
	return p.grown(v) || newest < max(v.first, p.keeping.asked) ||
		w.certified < p.keeping.asked && w.quiet == p.silence
}

// grown reports whether the history since the last image is large enough for the next.
func (p *Part) grown(v view) bool { return v.applied.Bytes-p.byzantine.imaged >= p.distance(v.image) }

// distance is the least history between an image and the next.
func (p *Part) distance(b state.Base) int64 {
	return max(p.config.ImageBytes, b.Size, AskBytes*int64(len(p.peers)+1))
}

func (p *Part) onRenew(m Renew) {
	if v := p.view(); !p.busy && p.byzantine.rest == 0 && m.Cut >= v.applied.Cut && !v.stranded() {
		p.ask(v)
	}
}

// ask broadcasts the ask for the next cut, once.
func (p *Part) ask(v view) {
	w, asked := p.byzantine, v.applied.Cut+1
	if w.asked == asked || v.applied.Held || p.started != nil {
		return
	}
	ended := func(o tob.Outcome) {
		if o.Status != tob.Pending && o.Status != tob.Delivered && w.asked == asked {
			w.asked = 0
		}
	}
	w.asked = asked
	ended(p.tob.Broadcast(state.Ask(v.applied.Cut), ended))
}

// snapshotAtCut writes an image if the applier waits at a cut. A replica that catches up passes the cuts that
// a correct peer has left behind. Liars may have caused many of these.
func (p *Part) snapshotAtCut(v view) {
	w := p.byzantine
	if !v.applied.Held {
		return
	}
	var oldest []register.Instance
	for _, q := range p.peers {
		if len(q.vouched) > 0 {
			oldest = append(oldest, q.vouched[0].Image.Next)
		}
	}
	p.busy = true
	if cut := v.applied.Cut; cut <= v.image.Next || cut < process.Reached(w.liars+1, oldest) && !p.grown(v) {
		w.notary.Pass(p.idle)
		return
	}
	before := w.imaged
	w.imaged, w.writing, w.rest, w.quiet = v.applied.Bytes, true, p.timeout, 0
	p.snapshot(v, func(ok bool) {
		if w.writing = false; !ok {
			w.imaged = before
		}
	})
}

// vouch brings the proofs up to date with the images, and finds the certified one.
func (p *Part) vouch(v view) {
	w := p.byzantine
	if i := p.newestCertified(); i >= 0 {
		w.certified = max(w.certified, w.proofs[i].Image.Next)
	}
	kept := p.keptImages(v)
	w.proofs = slices.DeleteFunc(w.proofs, func(o state.Proof) bool {
		return !slices.Contains(kept, o.Image)
	})
	for _, b := range slices.Backward(kept) {
		if _, proven := findProof(w.proofs, b.Next); proven || w.proving {
			continue
		}
		w.proving = true
		w.notary.Prove(b, func(proof state.Proof, ok bool) {
			if w.proving = false; ok {
				i, _ := findProof(w.proofs, b.Next)
				w.proofs = slices.Insert(w.proofs, i, proof)
			}
			p.step()
		})
	}
}

// keptImages are the certified image and the later ones, as far as the history follows them. Beyond
// maxImages, the oldest ones and the newest stay.
func (p *Part) keptImages(v view) []state.Base {
	kept := slices.DeleteFunc(p.byzantine.notary.Images(), func(b state.Base) bool {
		return b.Next < max(p.byzantine.certified, v.first)
	})
	if len(kept) > maxImages {
		kept = slices.Delete(kept, maxImages-1, len(kept)-1)
	}
	return kept
}

// newestCertified is the index of the newest proof whose cut n − f replicas have or have left behind, or −1.
// The digests do not count. Otherwise a machine whose images differ would keep all history.
func (p *Part) newestCertified() int {
	for i, own := range slices.Backward(p.byzantine.proofs) {
		lacking := 0
		for _, q := range p.peers {
			if at, has := findProof(q.vouched, own.Image.Next); !has && (at > 0 || len(q.vouched) == 0) {
				lacking++
			}
		}
		if lacking <= p.byzantine.liars {
			return i
		}
	}
	return -1
}

// findProof returns the index of the first proof that is not below a cut, and whether it is of that cut.
func findProof(proofs []state.Proof, cut register.Instance) (i int, found bool) {
	for i < len(proofs) && proofs[i].Image.Next < cut {
		i++
	}
	return i, i < len(proofs) && proofs[i].Image.Next == cut
}

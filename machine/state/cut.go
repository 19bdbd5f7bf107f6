package state

import (
	"encoding/binary"
	"slices"

	"paxon/process"
	"paxon/register"
)

// Among processes that lie, an image counts only if several replicas have the same one. So all replicas write
// their images at the same instances, the cuts. A replica asks for a cut through the order:
//
//	ask   0xc2, the last cut as an unsigned varint
//
// The instance that brings the asks of Config.Askers processes ends with a cut. One of these processes is
// correct, so liars alone make no cut. An ask that names an older cut does not count.
const askFormat = 0xc2

// Ask is the payload that asks for the cut after the last one, which is 0 at the beginning.
func Ask(last register.Instance) []byte {
	return binary.AppendUvarint([]byte{askFormat}, uint64(last))
}

// cuts is the state of agreeing on cuts.
type cuts struct {
	last   register.Instance // The Next of the images of the last cut.
	askers []process.ID      // These have asked since, in this order.
	held   bool              // The applier waits at the last cut.
}

// hear counts a payload of the current instance, if it is an ask.
func (a *Applier) hear(from process.ID, payload []byte) {
	c := &a.cuts
	if a.config.Askers == 0 || len(payload) == 0 || payload[0] != askFormat {
		return
	}
	last, n := binary.Uvarint(payload[1:])
	if n <= 0 || from >= process.FirstClientKey || last != uint64(c.last) || slices.Contains(c.askers, from) {
		return
	}
	if c.askers = append(c.askers, from); len(c.askers) >= a.config.Askers {
		*c = cuts{last: a.Next(), held: true}
		a.forgetVotes()
	}
}

// Pass lets the applier go on behind a cut. The caller has captured its Snapshot, or needs none.
func (a *Applier) Pass() { a.cuts.held = false }

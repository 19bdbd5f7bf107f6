package sim

import (
	"fmt"
	"reflect"

	"paxon/internal/tooling/strict"
	"paxon/process"
)

// seal notes the digest of a message of a variant's own part, as it leaves for another process.
func (w *World) seal(e *event) {
	if w.Strict && len(w.ownMessages) > 0 && w.ownMessages[reflect.TypeOf(e.packet.Body)] {
		e.digest = strict.Digest(e.packet.Body)
	}
}

// unseal gives the receiver of a sealed message its own copy. It panics if the message has changed in flight.
func (e *event) unseal() {
	if e.digest == 0 {
		return
	}
	if strict.Digest(e.packet.Body) != e.digest {
		panic(fmt.Sprintf("sim: %v has changed a %T after Send, so a real link may carry either form: "+
			"send a clone of each slice that changes later", e.from, e.packet.Body))
	}
	e.packet.Body = strict.Copy(e.packet.Body)
}

// demandAllUnchanged panics if a part has written to the list of processes. All simulated processes share
// that list, so they would agree on a change that only one real process sees.
func (h *Host) demandAllUnchanged() {
	all := h.world.all
	for i, p := range all {
		if p != process.ID(i+1) {
			panic(fmt.Sprintf("sim: %v has changed the list of processes to %v: "+
				"clone the result of All or Members before you change it", h.id, all))
		}
	}
}

package sim

import (
	"fmt"

	"paxon/internal/tooling/strict"
	"paxon/process"
)

// Messages multiply if a part answers each answer. Time then passes, but too slowly for a run to end.
//
// The number of packets does not show this mistake, because a sound part may send a burst of any size. But a
// burst drains after a few answers. So the world follows each chain of packets, in which one causes the next,
// at once or by a timer. It counts the hops that a chain has made since the links were last uncrowded.
const (
	leastCrowd  = 200    // Links are crowded with so many packets in flight, on average for each link.
	freeHops    = 4      // A burst of any size may make two round trips.
	mostCarried = 20_000 // Bounds the hops of a longer chain times the crowd.
)

// watchSend returns the hops of a new packet. It panics if messages multiply. The stack then shows the part.
func (w *World) watchSend(p process.ID, m process.Message) (hops int32) {
	links := len(w.all) * (len(w.all) - 1)
	crowded := links > 0 && w.events.packets >= leastCrowd*links
	if !crowded || !w.standstill.bounded {
		return 0
	}
	hops = w.hops + 1
	carried := int(hops) * (w.events.packets / links)
	if hops > freeHops && carried > mostCarried {
		panic(fmt.Sprintf(strict.Multiply+" at %v: %v sends a %T after a chain of %d answers, while %d "+
			"packets are in flight: expected each exchange to end: look for an answer that is answered, "+
			"or for a message that starts one more periodic timer", w.now, p, m, w.hops, w.events.packets))
	}
	return hops
}

// continueChain makes a new timer a part of the chain of the running event.
func (w *World) continueChain(timer ticket) { w.events.slots[timer.slot].hops = w.hops }

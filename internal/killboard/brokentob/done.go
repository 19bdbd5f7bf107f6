package brokentob

import (
	"paxon/process"
	"paxon/tob"
	"paxon/tob/tobtest"
)

// changing is a tobtest.By that changes how the done of a broadcast is called. Change makes the call
// itself, and gets its done.
func changing(change func(t *tob.TOB, call begin, done ends) tob.Outcome) tobtest.By {
	return func(t *tob.TOB) tobtest.Broadcaster { return changed{t, change} }
}

type (
	ends  = func(tob.Outcome)
	begin = func(done ends) tob.Outcome
)

type changed struct {
	*tob.TOB
	change func(t *tob.TOB, call begin, done ends) tob.Outcome
}

func (c changed) Broadcast(payload []byte, done func(tob.Outcome)) tob.Outcome {
	return c.change(c.TOB, func(done ends) tob.Outcome { return c.TOB.Broadcast(payload, done) }, done)
}

func (c changed) BroadcastAs(m tob.Broadcast, done func(tob.Outcome)) tob.Outcome {
	return c.change(c.TOB, func(done ends) tob.Outcome { return c.TOB.BroadcastAs(m, done) }, done)
}

// BroadcastAll broadcasts each message by itself, so that change applies to it.
func (c changed) BroadcastAll(payloads [][]byte, done tob.Done) (taken int, o tob.Outcome) {
	for i, payload := range payloads {
		if o := c.Broadcast(payload, func(o tob.Outcome) { done(i, 1, o) }); o.Status != tob.Pending {
			return i, o
		}
	}
	return len(payloads), tob.Outcome{}
}

// completesTwice calls done twice.
func completesTwice() tobtest.By {
	return changing(func(_ *tob.TOB, call begin, done ends) tob.Outcome {
		return call(func(o tob.Outcome) { done(o); done(o) })
	})
}

// synchronous calls done before the broadcast has returned.
func synchronous() tobtest.By {
	return changing(func(_ *tob.TOB, call begin, done ends) tob.Outcome {
		o := call(func(tob.Outcome) {})
		done(o)
		return tob.Outcome{}
	})
}

// returnsToo calls done although the broadcast has returned a final outcome. It does so when the next
// message ends.
func returnsToo() tobtest.By {
	var late []func()
	return changing(func(_ *tob.TOB, call begin, done ends) tob.Outcome {
		o := call(func(o tob.Outcome) {
			done(o)
			for _, again := range late {
				again()
			}
			late = nil
		})
		if o.Status != tob.Pending {
			late = append(late, func() { done(o) })
		}
		return o
	})
}

// tellsTheDead calls the done of an earlier incarnation of a process, when a message of the next one is
// delivered.
func tellsTheDead() tobtest.By {
	type kept struct {
		incarnation process.Incarnation
		done        ends
	}
	last := map[process.ID]kept{}
	return changing(func(t *tob.TOB, call begin, done ends) tob.Outcome {
		p, earlier := t.Net.Self(), last[t.Net.Self()]
		if earlier.incarnation != t.Incarnation {
			last[p] = kept{t.Incarnation, done}
		}
		return call(func(o tob.Outcome) {
			done(o)
			if earlier.done != nil && earlier.incarnation < t.Incarnation {
				earlier.done(o)
			}
		})
	})
}

// together is a tobtest.By that changes the done of BroadcastAll.
func together(change func(done tob.Done) tob.Done) tobtest.By {
	return func(t *tob.TOB) tobtest.Broadcaster { return apart{t, change} }
}

type apart struct {
	*tob.TOB
	change func(done tob.Done) tob.Done
}

func (a apart) BroadcastAll(payloads [][]byte, done tob.Done) (taken int, o tob.Outcome) {
	return a.TOB.BroadcastAll(payloads, a.change(done))
}

// placesAlike gives all messages of a run the position of the first.
func placesAlike() tobtest.By {
	return together(func(done tob.Done) tob.Done {
		return func(first, count int, o tob.Outcome) {
			for i := range count {
				done(first+i, 1, o)
			}
		}
	})
}

// tellsTheFirst calls done only for the first message of a run.
func tellsTheFirst() tobtest.By {
	return together(func(done tob.Done) tob.Done {
		return func(first, _ int, o tob.Outcome) { done(first, 1, o) }
	})
}

// tellsTooMany calls done for one message more than were broadcast together.
func tellsTooMany() tobtest.By {
	return together(func(done tob.Done) tob.Done {
		return func(first, count int, o tob.Outcome) { done(first, count+1, o) }
	})
}

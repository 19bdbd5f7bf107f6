package machine

import "paxon/tob"

// BroadcastPlain broadcasts a message that the node of a replica would refuse. An old history may have one.
func (r *Replica[M]) BroadcastPlain(m tob.Broadcast) tob.Status {
	h := r.host
	ended := make(chan tob.Status, 1)
	end := func(o tob.Outcome) {
		if o.Status != tob.Pending {
			ended <- o.Status
		}
	}
	h.node.Post(func() {
		if m.Sequence == 0 {
			end(h.part.TOB().Broadcast(m.Payload, end))
		} else {
			end(h.part.TOB().BroadcastAs(m, end))
		}
	})
	return <-ended
}

// SetBuild gives the replicas that open from now on another build, until restore is called.
func SetBuild(name string) (restore func()) {
	usual := buildOf
	buildOf = func() string { return name }
	return func() { buildOf = usual }
}

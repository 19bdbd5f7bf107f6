package caspaxos

import "slices"

// sieve leaves those keys out of a collection that have got a value. A copy with only a promise looks
// abandoned while its accept waits behind a busy disk. Step (a) would store the value twice more, and so
// make further accepts wait. Safety does not depend on the sieve.
//
// The sieve begins when each member has answered a request: the call, or step (d) of the last collection.
// A member answers after an fsync. So the prepares that it took before that request are answered too.
// A key is left out in these cases:
//
//   - This process is changing it.
//   - The copy that wanted the collection has a value, durable or not.
//   - The newest state of all acceptors is a value. Its accept, or a sweep, will bring it here.
//
// The last case needs sweeps. Without them, only step (a) can replace the outdated copy. It also does not
// apply to another process's copy: that process may ask because it needs the rewrite (see filler.rewrite).
type sieve struct {
	unasked []*cell
	looking int     // The looks in flight.
	glance  *glance // nil if there is none.
	passed  []*cell // Those for step (a).
}

const (
	// keysPerLook limits the looks of a sieve to a part of Limits.Keys. They wait for all acceptors, and must
	// leave room for the reads of clients. Each answer has a whole value, and clients wait behind it.
	keysPerLook = 16
	// sweepTicks is how long a copy waits for a value that others hold, before they are asked again. It is
	// the time between two sweeps with the default limits.
	sweepTicks = 10
)

// mostLooks is how many looks a sieve may have in flight.
func (c *collector) mostLooks() int { return max(1, c.part.parts.Limits.Keys/keysPerLook) }

// sift begins the step sifting.
func (c *collector) sift() {
	c.step = sifting
	c.since = c.tick
	c.began = c.tick
	c.poll = nil
	if c.part.parts.Limits.Fill > 0 {
		c.sieve.unasked = c.buried
	} else {
		c.sieve.passed = slices.Clone(c.buried)
	}
	// A first collection gets no glance, because other processes may have begun to collect the same keys.
	// Their slow sieves give them the time to give way, before step (a) fills their links too.
	if c.follows && len(c.sieve.unasked) > c.mostLooks() {
		c.sieve.glance = c.part.glanceAt(c.sieve.unasked)
	}
	c.siftMore()
}

// siftMore asks the acceptors about further keys. After the last answer it goes on with step (a).
func (c *collector) siftMore() {
	p, s := c.part, &c.sieve
	for len(s.unasked) > 0 && s.looking < c.mostLooks() {
		of := s.unasked[0]
		s.unasked = s.unasked[1:]
		switch {
		case c.revived(of):
		case c.needsNoLook(of), s.glance.clears(of.key):
			s.passed = append(s.passed, of)
		default:
			s.looking++
			p.looks.add(p, &look{key: of.key, sifted: of})
		}
	}
	if s.looking > 0 {
		return
	}
	dead := slices.DeleteFunc(s.passed, c.revived)
	c.sieve = sieve{}
	c.spread(dead)
}

// onLooked takes a look that all acceptors have answered.
func (c *collector) onLooked(k *look) {
	hasValue := exists(k.value)
	switch {
	case hasValue && c.asker == 0:
		k.sifted.found(c.tick + sweepTicks)
	case hasValue && has(k.holders, c.asker):
	default:
		c.sieve.passed = append(c.sieve.passed, k.sifted)
	}
	c.sieve.looking--
	c.siftMore()
}

// revived reports whether this process can tell by itself that a key is to be left out.
func (c *collector) revived(of *cell) bool {
	changing := of.live().op != nil
	return changing || c.asker == 0 && exists(of.value)
}

// needsNoLook reports whether the proposer's cache takes the place of a look, as after a deletion since the
// last collection. Step (a) is then a mere accept of the tombstone, which an acceptor with a newer value
// refuses.
func (c *collector) needsNoLook(of *cell) bool {
	p := c.part
	if p.parts.Limits.Fill == 0 || c.asker != 0 {
		return false
	}
	known := of.knows(&p.standing)
	return known.holds(&p.standing) && !known.state.Exists
}

// mayBuryValue reports whether an operation that needs a prepare is only step (a) of a doubtful key.
// That key has got a value after the sieve, or has passed it by a cache that has proved outdated.
func (o *operation) mayBuryValue() bool {
	doubtful := exists(o.cell.value)
	for _, r := range o.requests {
		b, is := r.client.(*burial)
		if !is || b.asked {
			return false
		}
		doubtful = doubtful || b.cached
	}
	return doubtful
}

// leaveOut ends such an operation. Its outcomes have no tombstone, so the collection goes on without the key.
func (o *operation) leaveOut() { o.end(Done) }

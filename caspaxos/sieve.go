package caspaxos

import "slices"

// sieve leaves those keys out of a collection that have got a value. A copy with only a promise looks
// abandoned while its accept waits behind a busy disk. Step (a) would store the value twice more, and so
// make further accepts wait. Safety does not depend on the sieve.
//
// The sieve begins when all members have answered the call or the last collection, which each does after an
// fsync. So the promises from before that request are answered. A key is left out in these cases:
//
//   - This process is changing it.
//   - The copy that wanted the collection has a value, durable or not.
//   - The newest state of all acceptors is a value. Its accept, or a sweep, will bring it here.
//
// The last case needs sweeps. Without them, only step (a) can replace the outdated copy. It also does not
// apply to another process's copy: that process may ask because it needs the rewrite (see filler.rewrite).
type sieve struct {
	unasked []*cell
	passed  []*cell // Those for step (a).
}

// sweepTicks is how long a copy waits for a value that others hold, before they are asked again. It is the
// time between two sweeps with the default limits.
const sweepTicks = 10

const (
	// keysPerLook limits a narrow sieve to one look for so many of Limits.Keys.
	keysPerLook = 16
	// shortAnswer is the most bytes of a state that keeps the sieve wide. A batch of them has 1 MiB.
	shortAnswer = 256
)

// narrowLooks is how many looks a narrow sieve has in flight.
func (c *collector) narrowLooks() int { return max(1, c.part.parts.Limits.Keys/keysPerLook) }

// mostLooks is how many looks may be in flight. Each awaits the farthest acceptor, so only a wide sieve keeps
// up with a backlog. But an answer has the whole value, and clients wait behind it on the link. So the sieve
// is narrow after a call and after a key whose newest state is long, until a narrow window has no such key.
func (c *collector) mostLooks() int {
	if c.shortAnswers < c.narrowLooks() {
		return c.narrowLooks()
	}
	return c.part.parts.Limits.Keys
}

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
	c.siftMore()
}

// siftMore asks the acceptors about further keys. After the last answer it goes on with step (a).
func (c *collector) siftMore() {
	p, s := c.part, &c.sieve
	for len(s.unasked) > 0 && p.looks.sifting < c.mostLooks() {
		of := s.unasked[0]
		s.unasked = s.unasked[1:]
		switch {
		case c.revived(of):
		case c.needsNoLook(of):
			s.passed = append(s.passed, of)
		default:
			p.looks.begin(p, &look{key: of.key, sifted: of})
		}
	}
	if p.looks.sifting > 0 {
		return
	}
	dead := slices.DeleteFunc(s.passed, c.revived)
	c.sieve = sieve{}
	c.spread(dead)
}

// onLooked takes a look that all acceptors have answered.
func (c *collector) onLooked(k *look) {
	c.shortAnswers = min(c.shortAnswers+1, c.narrowLooks())
	if len(k.value) > shortAnswer {
		c.shortAnswers = 0
	}
	hasValue := exists(k.value)
	switch {
	case hasValue && c.asker == 0:
		k.sifted.found(c.tick + sweepTicks)
	case hasValue && has(k.holders, c.asker):
	default:
		c.sieve.passed = append(c.sieve.passed, k.sifted)
	}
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
		b, buries := r.client.(*burial)
		if !buries || b.asked {
			return false
		}
		doubtful = doubtful || b.cached
	}
	return doubtful
}

// leaveOut ends such an operation. Its outcomes have no tombstone, so the collection goes on without the key.
func (o *operation) leaveOut() { o.end(Done) }

package brokencaspaxos

import (
	"math/rand/v2"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
)

// CachedOverConflict skips the prepare once it has written, even if another proposer has prepared since.
func CachedOverConflict(on caspaxostest.Base) caspaxostest.Factory {
	return reads(on, func(
		h seasons.Host, r *reader, k register.Round, done func(register.Value, bool, register.Round),
	) {
		if r.last == nil {
			r.Register.Read(k, done)
			return
		}
		r.Cancel()
		r.tell = done
		h.Clock.After(1, r.told)
	})
}

// RetriesBlindly does not see the marks that tell which of its changes were made.
func RetriesBlindly(on caspaxostest.Base) caspaxostest.Factory {
	return reads(on, func(
		_ seasons.Host, r *reader, k register.Round, done func(register.Value, bool, register.Round),
	) {
		r.Register.Read(k, func(v register.Value, ok bool, higher register.Round) {
			if s, err := caspaxos.Decode(v); err == nil && s.Version > 0 {
				v = caspaxos.State{Version: s.Version, Exists: s.Exists, Value: s.Value}.Encode()
			}
			done(v, ok, higher)
		})
	})
}

// DisjointQuorums begins with quorums that need not meet, which Check refuses.
func DisjointQuorums(on caspaxostest.Base) caspaxostest.Factory {
	return setting(on, func(s *caspaxos.Setting) {
		among := s.Initial.Acceptors()
		s.Initial.Prepare = caspaxos.Quorums{Among: among, Least: 1}
		s.Initial.Accept = caspaxos.MajorityOf(among)
	})
}

// OnePromise goes on to the accept after a single promise.
func OnePromise(on caspaxostest.Base) caspaxostest.Factory {
	return quorums(on, func(reading bool, acked []process.ID, sound bool) bool {
		return sound || reading && len(acked) > 0
	})
}

// MinorityAccepts acknowledges a change that a single copy has accepted.
func MinorityAccepts(on caspaxostest.Base) caspaxostest.Factory {
	return quorums(on, func(reading bool, acked []process.ID, sound bool) bool {
		return sound || !reading && len(acked) > 0
	})
}

// RemovedAtAQuorum collects a tombstone once an accept quorum has it, and not all acceptors.
func RemovedAtAQuorum(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		accept := s.Initial.Accept
		return quorums(on, func(reading bool, acked []process.ID, sound bool) bool {
			return sound || !reading && accept.Enough(acked)
		})(h, o, s)
	}
}

// oneKeyRescan does not wait until all registers have valid values.
func oneKeyRescan(on caspaxostest.Base) caspaxostest.Factory {
	return setting(on, func(s *caspaxos.Setting) {
		s.Next = func(c caspaxos.Configuration) (caspaxos.Configuration, caspaxos.Need, bool) {
			n, need, done := c.Next()
			if !c.Valid {
				need = caspaxos.NeedNothing
			}
			return n, need, done
		}
	})
}

// prepareFirst lets the prepare quorums grow before the accept quorums, and calls every configuration valid.
func prepareFirst(on caspaxostest.Base) caspaxostest.Factory {
	return setting(on, func(s *caspaxos.Setting) {
		s.Next = func(c caspaxos.Configuration) (caspaxos.Configuration, caspaxos.Need, bool) {
			prepare, accept := c.Prepare.Members(), c.Accept.Members()
			if len(prepare) > len(accept) {
				c.Prepare, c.Accept = c.Accept, c.Prepare
				n, _, done := c.Next()
				n.FormerPrepare, n.FormerAccept = c.Accept, c.Prepare
				n.Prepare, n.Accept, n.Valid = c.Accept, c.Accept, true
				return n, caspaxos.NeedNothing, done
			}
			n, _, done := c.Next()
			if len(n.Accept.Members()) > len(accept) {
				n.Prepare, n.Accept = n.Accept, c.Accept
			}
			n.Valid = true
			return n, caspaxos.NeedNothing, done
		}
	})
}

// completesTwice calls done twice.
func completesTwice(on caspaxostest.Base) caspaxostest.Factory {
	return calls(on, func(
		p caspaxostest.Part, key string, c caspaxos.Change, done func(caspaxos.Outcome),
	) caspaxos.Status {
		return p.Change(key, c, func(o caspaxos.Outcome) { done(o); done(o) })
	})
}

// synchronous calls done before the call returns.
func synchronous(on caspaxostest.Base) caspaxostest.Factory {
	return calls(on, func(
		p caspaxostest.Part, key string, c caspaxos.Change, done func(caspaxos.Outcome),
	) caspaxos.Status {
		done(caspaxos.Outcome{Status: caspaxos.Done})
		return p.Change(key, c, func(caspaxos.Outcome) {})
	})
}

// refuses answers that it was no proposer, although the change was made.
func refuses(on caspaxostest.Base) caspaxostest.Factory {
	return calls(on, func(
		p caspaxostest.Part, key string, c caspaxos.Change, done func(caspaxos.Outcome),
	) caspaxos.Status {
		return p.Change(key, c, func(caspaxos.Outcome) {
			done(caspaxos.Outcome{Status: caspaxos.NotMember})
		})
	})
}

// mute never calls done.
func mute(on caspaxostest.Base) caspaxostest.Factory {
	return calls(on, func(
		p caspaxostest.Part, key string, c caspaxos.Change, _ func(caspaxos.Outcome),
	) caspaxos.Status {
		return p.Change(key, c, func(caspaxos.Outcome) {})
	})
}

// chance draws waits from a source that the seed does not determine.
func chance(on caspaxostest.Base) caspaxostest.Factory {
	return setting(on, func(s *caspaxos.Setting) {
		s.Rand = rand.New(rand.NewPCG(rand.Uint64(), 1))
	})
}

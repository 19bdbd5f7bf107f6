package brokencaspaxos

import (
	"math"
	"slices"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// NoAgeCheck accepts messages from proposers of any age. It ignores the floor, too, which would replace the
// ages.
func NoAgeCheck(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, both(
		each(func(_ *wrapped, m *caspaxos.Ask) { m.Age = math.MaxUint64 }),
		noFloor(),
	), nil)
}

// noFloor hides the floor of the collected rounds from a copy.
func noFloor() filter { return each(func(_ *wrapped, m *caspaxos.Forbid) { m.Floor = 0 }) }

// NoFastForward does not advance the rounds of proposers beyond those that were collected.
func NoFastForward(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, both(
		each(func(_ *wrapped, m *caspaxos.Advance) { m.Floor = 0 }),
		noFloor(),
	), nil)
}

// collectionByValue removes a tombstone whatever its round is.
func collectionByValue(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		store := caspaxostest.WatchCopies(h.Store)
		h.Store = store
		return messages(on, each(func(_ *wrapped, m *caspaxos.Remove) {
			m.Tombstones = slices.Clone(m.Tombstones)
			for i, t := range m.Tombstones {
				if c := store.Of[t.Key]; !c.Written.IsZero() {
					m.Tombstones[i].Ballot = c.Written
				}
			}
		}), nil)(h, o, s)
	}
}

// collectedInDoubt collects also keys with a change whose fate is open.
func collectedInDoubt(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, nil, each(func(_ *wrapped, m *caspaxos.Advanced) { m.Except = nil }))
}

// floorLetIn accepts rounds of the highest number that was collected, and refuses only lower ones.
func floorLetIn(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(_ *wrapped, m *caspaxos.Forbid) { m.Floor-- }), nil)
}

// NeverRemoves ignores requests to remove tombstones.
func NeverRemoves(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, drop[caspaxos.Remove], nil)
}

// noEpochCheck accepts requests of earlier configurations. It also ignores the floor of rounds, which would
// make them mostly harmless.
func noEpochCheck(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, both(
		each(func(w *wrapped, m *caspaxos.Ask) { m.Epoch = w.Configuration().Epoch }),
		each(func(_ *wrapped, m *caspaxos.Installed) { m.Highest = 0 }),
	), nil)
}

// EmptyLearner empties the pages that a learner receives.
func EmptyLearner(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(w *wrapped, m *caspaxos.Page) {
		self := func(l caspaxos.Learner) bool { return l.Process == w.self }
		if slices.ContainsFunc(w.Configuration().Learners, self) {
			m.Records = nil
		}
	}), nil)
}

// keepsCopies makes a learner believe that it began long ago and has never stopped, so that it keeps its old
// copies.
func keepsCopies(on caspaxostest.Base) caspaxostest.Factory {
	once := func(former, c caspaxos.Configuration) caspaxos.Configuration {
		c.Learners = slices.Clone(c.Learners)
		for i := range c.Learners {
			c.Learners[i].Since = 1
		}
		for _, l := range former.Learners {
			l.Since = 1
			if slices.Contains(c.Acceptors(), l.Process) && !slices.Contains(c.Learners, l) {
				c.Learners = append(c.Learners, l)
			}
		}
		return c
	}
	return told(on, func(w *wrapped, c *caspaxos.Configuration) { *c = once(w.Configuration(), *c) })
}

// told changes the configurations that a process is told of.
func told(on caspaxostest.Base, change func(w *wrapped, c *caspaxos.Configuration)) caspaxostest.Factory {
	return messages(on, both(
		each(func(w *wrapped, m *caspaxos.Stale) { change(w, &m.Configuration) }),
		each(func(w *wrapped, m *caspaxos.Install) { change(w, &m.Configuration) }),
	), nil)
}

// removedWhilePromised removes a tombstone although the copy has promised a later round.
func removedWhilePromised(on caspaxostest.Base) caspaxostest.Factory {
	return setting(on, func(s *caspaxos.Setting) {
		s.Removable = func(c register.Copy, tombstone register.Round) bool {
			held, err := caspaxos.Decode(c.Value)
			return c.Written == tombstone && err == nil && !held.Exists
		}
	})
}

// neverCaughtUp does not say that a learner has caught up.
func neverCaughtUp(on caspaxostest.Base) caspaxostest.Factory { return withheld[caspaxos.Caught](on) }

// withheld drops all messages of a type.
func withheld[M caspaxos.Message](on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, nil, drop[M])
}

// listsLess drops the first key of each page.
func listsLess(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(_ *wrapped, m *caspaxos.Page) {
		if len(m.Records) > 0 {
			m.Records = m.Records[1:]
		}
	}), nil)
}

// lateAnswers numbers its looks from the beginning in each incarnation.
func lateAnswers(on caspaxostest.Base) caspaxostest.Factory {
	in := each(func(w *wrapped, m *caspaxos.Seen) {
		if m.Number < uint64(len(w.looks)) {
			m.Number = w.looks[m.Number]
		}
	})
	out := each(func(w *wrapped, m *caspaxos.Look) {
		if !slices.Contains(w.looks, m.Number) {
			w.looks = append(w.looks, m.Number)
		}
		m.Number = uint64(slices.Index(w.looks, m.Number))
	})
	return messages(on, in, out)
}

// RoundsRestart uses the rounds of the first incarnation in each one.
func RoundsRestart(on caspaxostest.Base) caspaxostest.Factory {
	of := func(life, turn process.Incarnation) process.Incarnation {
		return life<<process.TurnBits | turn&(1<<process.TurnBits-1)
	}
	in := each(func(w *wrapped, m *caspaxos.Answer) {
		m.Round.Incarnation = of(w.life, m.Round.Incarnation)
	})
	out := each(func(_ *wrapped, m *caspaxos.Ask) { m.Round.Incarnation = of(1, m.Round.Incarnation) })
	return messages(on, in, out)
}

// silentRecovery does not announce that a process has recovered.
func silentRecovery(on caspaxostest.Base) caspaxostest.Factory { return withheld[caspaxos.Behind](on) }

// panics panics when an accept is refused.
func panics(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, each(func(_ *wrapped, m *caspaxos.Answer) {
		if m.Kind == caspaxos.AcceptRefused {
			panic("broken: refused")
		}
	}), nil)
}

// showsUndurable answers a look with what is in flight to the disk.
func showsUndurable(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		store := caspaxostest.WatchCopies(h.Store)
		h.Store = store
		return showing{on(seasons.Paxos())(h, o, s), h, store}
	}
}

type showing struct {
	caspaxostest.Part
	host  seasons.Host
	store *caspaxostest.Copies
}

func (p showing) Receive(from process.ID, packet retransmit.Packet) {
	look, ok := packet.Body.(caspaxos.Look)
	if !ok || look.Epoch != p.Configuration().Epoch {
		p.Part.Receive(from, packet)
		return
	}
	held := p.store.Of[look.Key]
	p.host.Net.Send(from, retransmit.Packet{
		From: p.host.Incarnation,
		Body: caspaxos.Seen{Number: look.Number, Written: held.Written, Value: held.Value},
	})
}

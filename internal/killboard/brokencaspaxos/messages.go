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
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		switch m := m.(type) {
		case caspaxos.Ask:
			m.Age = math.MaxUint64
			return m
		case caspaxos.Forbid:
			m.Floor = 0
			return m
		}
		return m
	}, nil)
}

// NoFastForward does not advance the rounds of proposers beyond those that were collected.
func NoFastForward(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		switch m := m.(type) {
		case caspaxos.Advance:
			m.Floor = 0
			return m
		case caspaxos.Forbid:
			m.Floor = 0
			return m
		}
		return m
	}, nil)
}

// collectionByValue removes a tombstone whatever its round is.
func collectionByValue(on caspaxostest.Base) caspaxostest.Factory {
	return func(h seasons.Host, o caspaxos.Options, s caspaxos.Setting) caspaxostest.Part {
		store := caspaxostest.WatchCopies(h.Store)
		h.Store = store
		return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
			remove, ok := m.(caspaxos.Remove)
			if !ok {
				return m
			}
			remove.Tombstones = slices.Clone(remove.Tombstones)
			for i, t := range remove.Tombstones {
				if c := store.Of[t.Key]; !c.Written.IsZero() {
					remove.Tombstones[i].Ballot = c.Written
				}
			}
			return remove
		}, nil)(h, o, s)
	}
}

// collectedInDoubt collects also keys with a change whose fate is open.
func collectedInDoubt(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, nil, func(_ *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if a, ok := m.(caspaxos.Advanced); ok {
			a.Except = nil
			return a
		}
		return m
	})
}

// floorLetIn accepts rounds of the highest number that was collected, and refuses only lower ones.
func floorLetIn(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if f, ok := m.(caspaxos.Forbid); ok {
			f.Floor--
			return f
		}
		return m
	}, nil)
}

// NeverRemoves ignores requests to remove tombstones.
func NeverRemoves(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if _, ok := m.(caspaxos.Remove); ok {
			return nil
		}
		return m
	}, nil)
}

// noEpochCheck accepts requests of earlier configurations. It also ignores the floor of rounds, which would
// make them mostly harmless.
func noEpochCheck(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		switch m := m.(type) {
		case caspaxos.Ask:
			m.Epoch = w.Configuration().Epoch
			return m
		case caspaxos.Installed:
			m.Highest = 0
			return m
		}
		return m
	}, nil)
}

// EmptyLearner empties the pages that a learner receives.
func EmptyLearner(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		page, ok := m.(caspaxos.Page)
		learns := slices.ContainsFunc(w.Configuration().Learners, func(l caspaxos.Learner) bool {
			return l.Process == w.self
		})
		if ok && learns {
			page.Records = nil
			return page
		}
		return m
	}, nil)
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
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		switch m := m.(type) {
		case caspaxos.Stale:
			m.Configuration = once(w.Configuration(), m.Configuration)
			return m
		case caspaxos.Install:
			m.Configuration = once(w.Configuration(), m.Configuration)
			return m
		}
		return m
	}, nil)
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
	return messages(on, nil, func(_ *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if _, ok := m.(M); ok {
			return nil
		}
		return m
	})
}

// listsLess drops the first key of each page.
func listsLess(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if page, ok := m.(caspaxos.Page); ok && len(page.Records) > 0 {
			page.Records = page.Records[1:]
			return page
		}
		return m
	}, nil)
}

// lateAnswers numbers its looks from the beginning in each incarnation.
func lateAnswers(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		seen, ok := m.(caspaxos.Seen)
		if ok && seen.Number < uint64(len(w.looks)) {
			seen.Number = w.looks[seen.Number]
			return seen
		}
		return m
	}, func(w *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		look, ok := m.(caspaxos.Look)
		if !ok {
			return m
		}
		i := slices.Index(w.looks, look.Number)
		if i < 0 {
			i = len(w.looks)
			w.looks = append(w.looks, look.Number)
		}
		look.Number = uint64(i)
		return look
	})
}

// RoundsRestart uses the rounds of the first incarnation in each one.
func RoundsRestart(on caspaxostest.Base) caspaxostest.Factory {
	of := func(life, turn process.Incarnation) process.Incarnation {
		return life<<process.TurnBits | turn&(1<<process.TurnBits-1)
	}
	return messages(on, func(w *wrapped, m caspaxos.Message) caspaxos.Message {
		if a, ok := m.(caspaxos.Answer); ok {
			a.Round.Incarnation = of(w.life, a.Round.Incarnation)
			return a
		}
		return m
	}, func(_ *wrapped, _ process.ID, m caspaxos.Message) caspaxos.Message {
		if a, ok := m.(caspaxos.Ask); ok {
			a.Round.Incarnation = of(1, a.Round.Incarnation)
			return a
		}
		return m
	})
}

// silentRecovery does not announce that a process has recovered.
func silentRecovery(on caspaxostest.Base) caspaxostest.Factory { return withheld[caspaxos.Behind](on) }

// panics panics when an accept is refused.
func panics(on caspaxostest.Base) caspaxostest.Factory {
	return messages(on, func(_ *wrapped, m caspaxos.Message) caspaxos.Message {
		if a, ok := m.(caspaxos.Answer); ok && a.Kind == caspaxos.AcceptRefused {
			panic("broken: refused")
		}
		return m
	}, nil)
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

package flawed

import (
	"math"
	"time"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/mencius"
	"paxon/sim"
	"paxon/tob"
)

// ofMencius are flaws of Mencius.
func ofMencius() []Composition {
	sound := compose(mencius.Season())
	onHost := func(change func(h *seasons.Host)) seasons.Variant {
		return OnOwn(sound, func(h *seasons.Host, _ *retransmit.Net[mencius.Message]) { change(h) })
	}
	all := []Composition{{
		Flaw: flaw("mencius-usurps", "the leader proposes its messages in the instance of another owner",
			"trap M1", safety()),
		Variant: onSequencer(func(s tob.Sequencer) tob.Sequencer { return usurper{s} }), Seeds: 100,
	}, {
		Flaw: flaw("mencius-fifo", "a SKIP covers earlier instances without a suggestion", "trap M2",
			safety()),
		Variant: implying(sound, false), Seeds: 100,
	}, {
		Flaw: flaw("mencius-silence", "a SKIP covers earlier instances whose suggestion was refused",
			"trap M3", safety()),
		Variant: implying(sound, true), Seeds: 2000,
	}, {
		Flaw: flaw("mencius-never-late", "the leader revokes only the instances of suspects", "trap M4",
			[]string{sim.Termination, sim.Agreement}),
		Variant: onHost(func(h *seasons.Host) { h.Options.Omega.Timeout = time.Hour }), Seeds: 300,
	}, {
		Flaw: flaw("mencius-forgets", "a restart forgets which instances were used", "trap M5",
			append(safety(), mencius.OneUse)),
		Variant: onHost(func(h *seasons.Host) {
			nothing := mencius.Reserved{Below: 1}
			h.Store = altered{h.Store, func(process.Record) process.Record { return nothing }}
		}),
		Seeds: 100,
	}, {
		Flaw: flaw("mencius-hasty", "an instance is used before its reservation is durable", "trap M5",
			safety()),
		// It has no judge of ME1, so a checker must bring about the harm: two decisions in one instance.
		Variant: onHost(func(h *seasons.Host) { h.Store, h.Witness = hastyStore{h.Store}, nil }),
		Seeds:   2000,
	}, {
		Flaw: flaw("mencius-drops", "the messages of a revoked suggestion are not suggested again",
			"trap M6", []string{sim.Termination}),
		Variant: onSequencer(func(s tob.Sequencer) tob.Sequencer { return &dropper{Sequencer: s} }),
		Seeds:   500,
	}, {
		Flaw: flaw("mencius-no-claim", "an owner waits silently for a window that lacks its instance",
			"trap M8", []string{sim.Termination}),
		Variant: onSequencer(func(s tob.Sequencer) tob.Sequencer { return unclaiming{s} }), Seeds: 100,
	}}
	for i := range all {
		all[i].Sound = sound.Name
	}
	return all
}

// onSequencer is Mencius with a wrapper around its sequencer.
func onSequencer(wrap func(s tob.Sequencer) tob.Sequencer) seasons.Variant {
	return mencius.Season().Apply(onBroadcast(seasons.Paxos(), func(_ *seasons.Host, p *tob.Parts) {
		p.Sequencer = wrap(p.Sequencer)
	}))
}

// dropper takes the messages that have returned to the pool, and proposes them nowhere.
type dropper struct {
	tob.Sequencer
	returned int // Bytes.
}

func (s *dropper) Returned(log tob.Log, batch register.Value) {
	if log.Undelivered(batch) {
		s.returned += len(batch)
	}
}

func (s *dropper) Turn(log tob.Log) {
	if s.returned > 0 {
		log.Take(tob.Own, s.returned)
		s.returned = 0
	}
	s.Sequencer.Turn(log)
}

// unclaiming hides the messages that wait from an owner whose window has none of its instances.
type unclaiming struct{ tob.Sequencer }

func (s unclaiming) Turn(log tob.Log) {
	owns := false
	for l, limit := log.Window(); l < limit; l++ {
		owns = owns || mencius.Owner(l, log.Configurations().Members(l)) == log.Self()
	}
	if !owns {
		defer log.Return(log.Take(tob.Own, math.MaxInt))
	}
	s.Sequencer.Turn(log)
}

// usurper proposes the messages of the leader in the next instance, if that holds up the others.
type usurper struct{ tob.Sequencer }

func (s usurper) Turn(log tob.Log) {
	if l := log.Next(); log.Leads() && l <= log.Highest() && log.State(l) == tob.Vacant &&
		mencius.Owner(l, log.Configurations().Members(l)) != log.Self() {
		if batch := log.Take(tob.Own, log.Limits().Batch); len(batch) > 0 {
			log.Propose(l, log.Round(l, register.Round{}), batch)
		}
	}
	s.Sequencer.Turn(log)
}

// hastyStore reports each record as durable at once.
type hastyStore struct{ process.Store }

func (s hastyStore) Put(space process.Space, key uint64, r process.Record, done func()) {
	s.Store.Put(space, key, r, func() {})
	done()
}

// implying makes a SKIP cover the earlier instances of its sender in which the receiver has accepted no
// suggestion. With ordered, it covers only those whose suggestion has arrived, as on links that keep their
// order.
func implying(v seasons.Variant, ordered bool) seasons.Variant {
	sound := v
	v = OnPart(v, func(
		h seasons.Host, net retransmit.Net[mencius.Message], build NewPart[mencius.Message],
	) seasons.Receiver[mencius.Message] {
		r := seasons.Meet[implier](h)
		r.Receiver, r.ordered = build(h, net), ordered
		return r
	})
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		s := &seasons.Meet[implier](h).suggestions
		*s = suggestions{sound.Consensus(h, r, c), 1, map[register.Instance]bool{}}
		return s
	}
	return v
}

type implier struct {
	seasons.Receiver[mencius.Message]
	suggestions suggestions
	ordered     bool
}

func (r *implier) Receive(from process.ID, m mencius.Message) bool {
	if skip, is := m.(mencius.Skip); is {
		for l := r.suggestions.next; l < skip.From; l++ {
			if accepted, arrived := r.suggestions.accepted[l]; !accepted && (arrived || !r.ordered) {
				r.Receiver.Receive(from, mencius.Skip{From: l, Below: l + 1})
			}
		}
	}
	return r.Receiver.Receive(from, m)
}

// suggestions notes the suggestions that arrive, and whether the copy has a value then.
type suggestions struct {
	consensus.Array
	next     register.Instance
	accepted map[register.Instance]bool
}

func (s *suggestions) Receive(from process.ID, m register.Message) bool {
	taken := s.Array.Receive(from, m)
	if w, is := m.(register.Write); is && taken && w.Round.Number == 0 {
		_, s.accepted[w.Instance] = s.Accepted(w.Instance, w.Round)
	}
	return taken
}

func (s *suggestions) Settle(next register.Instance) {
	s.next = next
	s.Array.Settle(next)
}

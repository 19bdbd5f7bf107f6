package explore

import (
	"fmt"
	"maps"
	"slices"

	"paxon/omega"
	"paxon/omega/views"
	"paxon/process"
	"paxon/quorum"
	"paxon/register/proven"
	"paxon/seasons/byzantine"
	"paxon/sim"
)

// stance is a correct process between two choices: its storage, and all that it has said. Its memory is gone.
// That loses only messages that it has counted, and those may arrive again.
type stance struct {
	id       uint32
	nameless Hash // Of all but the name of the process.
	process  process.ID
	stored   store
	// resigned is the view that the process led when it crashed, as long as it stays in that view.
	resigned process.View
	said     [maxViews][kinds]set
	letters  []letter // One for each member of said.

	onTopic memo[topicKey, []*outcome]
	onOffer memo[string, offered]
}

// offered is an offer that a stance has had, with its outcomes.
type offered struct {
	offer    offer
	outcomes []*outcome
}

// outcome is the end of a step that says something new, decides or fails.
type outcome struct {
	id      uint32
	to      *stance
	decides set // Of values.
	crash   int // After so many fsyncs of the step, or survives.
	fault   *sim.Violation
}

// survives is the outcome.crash of a process that does not crash.
const survives = -1

// running is the real parts of a correct process, for one step.
type running struct {
	*broadcaster
	host      *Host
	registers *proven.Registers
}

// restore builds the parts of a process on its storage.
func restore(m *Model, s *stance) running {
	v := m.liar.variant
	h := &Host{
		model: m, self: s.process, all: quorum.Processes(m.Processes), incarnation: 1,
		store: s.stored.clone(), history: history{first: 1},
	}
	if s.resigned != 0 {
		h.incarnation++
	}
	host := hostOf(h, v)
	host.Signer = sim.Signer(s.process, m.Processes)
	b := broadcasterOn(h, host, v, host.Options.Limits)
	v.Omega(host, Links[omega.Heartbeat](h), host.Options.Omega, omega.Hooks{Progress: b.tob.Progress})
	h.seen = nil
	return running{b, h, byzantine.Of(host).Registers}
}

// outcomesOf are those of an offer, with and without a crash. The real parts compute them once.
func (l *lying) outcomesOf(at *stance, o offer) []*outcome {
	return at.onOffer.get(o.key, func() offered {
		return offered{o, l.perform(at, o, nil, survives)}
	}).outcomes
}

// liarStep is one choice of a correct process, while it happens.
type liarStep struct {
	*lying
	running
	from    *stance
	offer   offer
	said    [maxViews][kinds]set
	letters []letter
	decides set
	fault   *sim.Violation
	// witnessed are the COUNTERSIGNs that the process has sent.
	witnessed []proven.Countersign
}

// perform gives an offer to a process, and then ends its fsyncs one by one. Only a replay has a trace, and
// may name a crash that ends the step.
func (l *lying) perform(at *stance, o offer, trace *tracer, crash int) (outcomes []*outcome) {
	s := l.stepOf(at, o, trace)
	var crashes []*outcome
	panicked := protected(func() {
		s.begin()
		for fsyncs := 0; s.fault == nil; fsyncs++ {
			if fsyncs == crash {
				trace.crash(&local{process: at.process})
				s.host.incarnation++
				trace.start(s.host)
				return
			}
			if l.Crashes > 0 && s.said != at.said {
				crashes = append(crashes, s.end(fsyncs))
			}
			if s.host.store.puts() == 0 {
				return
			}
			s.host.store.commit(s.host)
			s.flush()
		}
	})
	if panicked != nil {
		s.fault = panicked
	}
	if s.said == at.said && s.decides == 0 && s.fault == nil {
		return nil
	}
	whole := s.end(survives)
	crashes = slices.DeleteFunc(crashes, func(o *outcome) bool { return o.to == whole.to })
	return append([]*outcome{whole}, crashes...)
}

func (l *lying) stepOf(at *stance, o offer, trace *tracer) *liarStep {
	s := &liarStep{lying: l, running: restore(l.x.model, at), from: at, offer: o, said: at.said}
	s.host.trace, s.letters = trace, slices.Clip(at.letters)
	return s
}

// begin makes the call of the offer, or delivers its letters.
func (s *liarStep) begin() {
	if s.offer.call != nil {
		s.offer.call(s.running)
		s.flush()
	}
	for _, m := range s.offer.letters {
		s.receive(m.from, m.body)
		s.flush()
	}
}

func (s *liarStep) receive(from process.ID, m process.Message) {
	s.host.trace.arrival(from, s.host, m)
	s.Receive(from, m)
	s.Turn()
}

// flush notes what the process has sent and observed. The process receives its own messages at once. So it
// does the answers to a FETCH, and the liar's answer to a NEWVIEW.
func (s *liarStep) flush() {
	h := s.host
	for len(h.outbox) > 0 {
		o := h.outbox[0]
		h.outbox = h.outbox[1:]
		s.x.sends(o.body)
		m, ours := o.body.(proven.Message)
		if !ours {
			continue
		}
		h.trace.departure(h, o.to, m)
		s.say(m)
		if o.to == h.self {
			s.receive(h.self, m)
		} else if answer := s.answer(o.to, m); answer != nil {
			s.receive(o.to, answer)
		}
	}
	for _, o := range h.seen {
		if noted, is := o.Of.(sim.Noted); is {
			s.judge(noted.Fact)
		}
	}
	h.seen = nil
}

func (s *liarStep) answer(from process.ID, m proven.Message) proven.Message {
	switch m := m.(type) {
	case proven.Fetch:
		return proven.Fetched{Instance: m.Instance, Value: s.batches[s.valueOf(m.Digest)]}
	case proven.NewView:
		if from == s.Liar {
			open, _ := s.rules.Read(s.x.all, m)
			return proven.Countersign{View: m.View, Signature: s.key.Sign(open.Opening.Statement())}
		}
	}
	return nil
}

// say notes a message, unless the process has said the same before.
func (s *liarStep) say(m proven.Message) {
	if c, is := m.(proven.Countersign); is {
		s.witnessed = append(s.witnessed, c)
	}
	if said, matters := s.letterOf(s.host.self, m); matters && !s.said[said.view][said.kind].has(said.about) {
		s.said[said.view][said.kind].add(said.about)
		s.letters = append(s.letters, said)
	}
}

func (s *liarStep) judge(f process.Fact) {
	for i, seen := range s.marks {
		if seen(s.offer, f) {
			s.x.marks.Or(1 << i)
		}
	}
	switch f := f.(type) {
	case proven.Decides:
		s.x.checks(sim.ByzantineValidity, sim.ByzantineAgreement) // In lying.after.
		s.decides.add(int(s.valueOf(f.Digest)))
	case proven.Convicts:
		if s.x.checks(sim.Innocence); f.Liar != s.Liar {
			s.fault = &sim.Violation{
				Property: sim.Innocence,
				Detail:   fmt.Sprintf("%v is convicted, and is correct", f.Liar),
			}
		}
	}
}

// end is the outcome of the step so far. A process that has said nothing new stays as it was.
func (s *liarStep) end(crash int) *outcome {
	o := outcome{to: s.from, decides: s.decides, crash: crash, fault: s.fault}
	if s.said != s.from.said {
		to := &stance{
			process: s.from.process,
			stored:  s.host.store.clone(),
			said:    s.said,
			letters: slices.Clip(s.letters),
		}
		v := to.standing().View
		if v == s.from.resigned || crash != survives && v.Leader(s.x.all) == to.process {
			to.resigned = v
		}
		o.to = s.intern(to)
	}
	var fault string // Without its stack.
	if o.fault != nil {
		fault = o.fault.Error()
	}
	id, _ := s.outcomes.intern(s.x.hashes(o.to.id, o.decides, o.crash, fault)[0], func(id uint32) *outcome {
		o.id = id
		return &o
	})
	return s.outcomes.at(id)
}

// records calls yield with each stored record.
func (s *stance) records(yield func(r process.Record) bool) {
	for _, space := range s.stored.durable {
		for _, key := range slices.Sorted(maps.Keys(space)) {
			if !yield(space[key]) {
				return
			}
		}
	}
}

func (s *stance) standing() proven.Standing {
	for r := range s.records {
		if standing, is := r.(proven.Standing); is {
			return standing
		}
	}
	return proven.Standing{View: 1}
}

// intern gives the stance that is known by the same fingerprint, or makes it s. The fingerprint leaves out
// who has signed a proof, and the openings of earlier views, which serve only as proofs. Evidence matters
// only to a leader, and a wish to no process.
func (l *lying) intern(s *stance) *stance {
	standing := s.standing()
	made := []any{s.said, s.resigned, standing.View, standing.Checkpoint.Next()}
	made = append(made, len(standing.Evidence) > 0 && l.everLeads(s.process))
	for _, o := range standing.Openings {
		if o.View == standing.View {
			made = append(made, o.Statement())
		}
	}
	for r := range s.records {
		switch r := r.(type) {
		case proven.Standing, views.Wish:
		case proven.Copy:
			r.Vote.Proof = nil
			made = append(made, r)
		default:
			made = append(made, r)
		}
	}
	s.nameless = l.x.hashes(made...)[0]
	id, added := l.stances.intern(l.x.hashes(s.nameless, s.process)[0], func(id uint32) *stance {
		s.id = id
		return s
	})
	known := l.stances.at(id)
	if !added && l.x.config.Twins {
		records := l.x.hashes(id, s.stored.durable)[0]
		if records != l.x.hashes(id, known.stored.durable)[0] {
			s.id = id
			l.twins.get(records, func() [2]*stance { return [2]*stance{known, s} })
		}
	}
	return known
}

// compareTwins gives a stance all offers of the one that it counts as, if their records differ.
func (l *lying) compareTwins() error {
	for _, pair := range slices.Collect(maps.Values(l.twins.known)) {
		known, other := pair[0], pair[1]
		for _, had := range known.onOffer.known {
			if !slices.Equal(had.outcomes, l.perform(other, had.offer, nil, survives)) {
				return &TwinsError{l.texts(known.letters), l.texts(other.letters), l.offerText(had.offer)}
			}
		}
	}
	return nil
}

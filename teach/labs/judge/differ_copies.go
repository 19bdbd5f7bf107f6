package judge

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// differInCopies gives each request of a run to a shipped copy as well, and compares the answers. The time
// of an answer and the form of a record are free. An acknowledgement matters once a crash has taken its
// record.
func differInCopies(yours, _ *played) *difference {
	var exchanged []exchange
	schedule := yours.Schedule()
	s := tapped(yours.subject, func(x exchange) { exchanged = append(exchanged, x) }).Open(schedule, nil)
	var twins []*twin
	for _, p := range s.World().All() {
		twins = append(twins, &twin{session: s, self: p})
	}
	var own *difference // In an answer of a process to itself, which pictures fold away.
	for s.Events() < schedule.Events && s.Step() {
		for _, x := range exchanged {
			if d := twins[x.at-1].see(x); d != nil && x.at != x.peer {
				return d
			} else if own == nil {
				own = d
			}
		}
		exchanged = nil
		for _, t := range twins {
			if d := t.watchDisk(); d != nil {
				return d
			}
		}
	}
	if own != nil {
		return own
	}
	return unanswered(twins)
}

// twin is a sound copy beside that of one process.
type twin struct {
	session   *sim.Session
	self      process.ID
	copy      register.Copy
	forgetful register.Copy // A copy that retrieves nothing after a crash.
	asked     []asked       // All requests, also repeated ones.
	open      []asked       // The new ones that wait for their answers.
	answered  []exchange    // The first answer to each request.
	acks      []ack
}

// asked is a request with the answers of the two copies of a twin.
type asked struct {
	exchange
	event            int
	before           register.Copy
	sound, forgetful register.Message
	astray           *difference // At an answer that was meant for it, and that its operation cannot use.
}

// ack is an acknowledgement, and the fate of its record.
type ack struct {
	exchange
	event           int
	value           register.Value
	stored, durable bool // A record that covers it was in flight, or durable, at some time.
}

func (t *twin) see(x exchange) *difference {
	if x.request {
		a := asked{exchange: x, event: t.session.Events(), before: t.copy}
		a.sound, a.forgetful = soundAnswer(&t.copy, x), soundAnswer(&t.forgetful, x)
		if a.sound != nil && !slices.ContainsFunc(t.asked, func(o asked) bool { return o.sameAs(x) }) {
			t.open = append(t.open, a)
		}
		t.asked = append(t.asked, a)
		return nil
	}
	n := slices.IndexFunc(t.open, func(a asked) bool { return a.sameAs(x) })
	if n < 0 {
		return t.unasked(x)
	}
	a := t.open[n]
	t.open, t.answered = slices.Delete(t.open, n, n+1), append(t.answered, x)
	if !x.refusal {
		write, _ := a.message.(register.Write)
		t.acks = append(t.acks, ack{exchange: x, event: t.session.Events(), value: write.Value})
	}
	if slices.ContainsFunc(t.asked, func(o asked) bool { return reflect.DeepEqual(o.sound, x.message) }) {
		return nil
	}
	return t.compare(a, x)
}

// compare judges another answer than the sound one.
func (t *twin) compare(a asked, got exchange) *difference {
	event, sound := t.session.Events(), exchangeOf(a.sound)
	both := fmt.Sprintf("%v answers %s, and a sound copy %s.", t.self, label(got.message), label(a.sound))
	gotRead, _ := got.message.(register.AckRead)
	overtaken := got.round.Less(t.copy.Read.Max(t.copy.Written)) // Perhaps only during the fsync.
	switch {
	case got.refusal && overtaken && !got.round.Less(got.higher):
		return differs(event, "The refusal names no higher round. "+both,
			"Which round must the proposer exceed in its next attempt?", "A copy knows two rounds.",
			"The refusal must name the round that has caused it.")
	case got.refusal && overtaken:
		return nil
	case gotRead.Written == got.round && t.copy.Written == got.round:
		return nil // A late answer may tell of the write of its own round.
	case reflect.DeepEqual(got.message, a.forgetful):
		return differs(event,
			fmt.Sprintf("%v ignores its durable record after the recovery. %s", t.self, both),
			fmt.Sprintf("Where does the new incarnation of %v get its state from?", t.self),
			"Compare the disk with the memory right after the recovery.",
			"The constructor runs after every crash.")
	case got.refusal:
		return differs(event, fmt.Sprintf("%v refuses %s, although it has seen no higher round. "+
			"A sound copy acknowledges it.", t.self, label(a.message)),
			"Which promise would an acknowledgement break here?", "Look at the case of equal rounds.",
			"A WRITE follows the READ of its own round. A request may also come again after a recovery.")
	case sound.refusal:
		return t.lenient(a, sound.higher)
	case got.round.Less(gotRead.Written) && slices.ContainsFunc(t.asked, func(o asked) bool {
		return o.write && o.round == gotRead.Written
	}):
		return differs(event, "The answer has a value that arrived after the READ. "+both,
			"What can happen to the copy between a request and its answer?",
			"Other requests arrive during an fsync.",
			"A callback reads the fields when it runs, and not when it is made.")
	}
	return differs(event, "The answer lacks the last accepted value with its round. "+both,
		"How does the proposer choose among the answers of a quorum?",
		"The proposer adopts the value of the highest round.",
		"Follow the value and its round from the WRITE to this answer.")
}

// lenient explains an acknowledgement in spite of a higher round.
func (t *twin) lenient(a asked, higher register.Round) *difference {
	why := "promised round"
	if higher == a.before.Written {
		why = "accepted a value in round"
	}
	return differs(t.session.Events(),
		fmt.Sprintf("%v acknowledges %s, although it has %s %v. A sound copy refuses it.",
			t.self, label(a.message), why, higher),
		fmt.Sprintf("What does %v rely on after its operation of round %v?", higher.Process, higher),
		"Check that the copy has noted the earlier request, and at once.",
		"Each request must be compared with both rounds of the copy.")
}

// watchDisk follows the records of acknowledgements. After a crash, it reports one whose record is gone.
func (t *twin) watchDisk() *difference {
	w := t.session.World()
	durable, inFlight := w.Host(t.self).Store.Entries()
	for n := range t.acks {
		k := &t.acks[n]
		k.stored = k.stored || slices.ContainsFunc(inFlight, k.coveredBy)
		k.durable = k.durable || slices.ContainsFunc(durable, k.coveredBy)
	}
	if w.Host(t.self).Up() {
		return nil
	}
	for _, k := range t.acks {
		if !w.Volatile && !slices.ContainsFunc(durable, k.coveredBy) {
			return t.lost(k)
		}
	}
	*t = twin{session: t.session, self: t.self}
	if len(durable) > 0 && durable[0].Key == 1 {
		t.copy, _ = durable[0].Record.(register.Copy)
	}
	return nil
}

func (k *ack) coveredBy(e sim.Entry) bool {
	c, _ := e.Record.(register.Copy)
	if k.write {
		return k.round.Less(c.Written) || k.round == c.Written && bytes.Equal(k.value, c.Value)
	}
	return !c.Read.Less(k.round) || !c.Written.Less(k.round)
}

func (t *twin) lost(k ack) *difference {
	sends, what := fmt.Sprintf("%v sends %s", t.self, label(k.message)), "promise"
	if k.write {
		what = "value with its round"
	}
	question := fmt.Sprintf("What would %v know after a crash right now?", t.self)
	switch {
	case k.durable:
		return differs(k.event,
			fmt.Sprintf("%s, but a later record erases this %s. A sound copy keeps it.", sends, what),
			"What is left of the old record after a Store?", "The disk holds one record.",
			"Each record must have all that the copy has acknowledged.")
	case k.stored:
		return differs(k.event,
			sends+" before its record is durable. A sound copy is still waiting for the fsync.",
			question, "The schedule has a crash. Only durable records survive it.",
			"Store returns before the record is durable.",
			"The second argument of Store is called after the fsync.")
	}
	return differs(k.event,
		fmt.Sprintf("%s, but never stores this %s. A sound copy has it on its disk.", sends, what),
		question, "The schedule has a crash. Only durable records survive it.",
		"An acknowledgement binds all later incarnations, too.")
}

// unanswered finds a request that a process with an idle disk has not answered.
func unanswered(twins []*twin) *difference {
	for _, t := range twins {
		for _, a := range t.open {
			if a.peer != t.self && t.session.Unsynced(t.self) == 0 && t.awaited(a) {
				if a.astray != nil {
					return a.astray
				}
				return differs(a.event, fmt.Sprintf("%v never answers %s. A sound copy sends %s.",
					t.self, label(a.message), label(a.sound)),
					fmt.Sprintf("How does the operation of %v end without answers?", a.peer),
					"Every path through a handler needs an answer.",
					"The answer goes to the sender, with its round.")
			}
		}
	}
	return nil
}

// awaited says whether the operation of a request is still in flight.
func (t *twin) awaited(a asked) bool {
	h := t.session.World().Host(a.peer)
	for _, o := range slices.Backward(t.session.Observations()) {
		if o.Process == a.peer {
			return h.Up() && h.Incarnation() == a.round.Incarnation && o.Round == a.round &&
				(o.Kind == sim.InvokeWrite && a.write || o.Kind == sim.InvokeRead && !a.write)
		}
	}
	return false
}

func label(m register.Message) string { return tell.Label(fmt.Sprint(m)) }

package changes

import (
	"fmt"
	"strings"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
)

// worded is a message of the key's register, in the words of package register.
type worded struct {
	parcel
	text string
}

func (m worded) String() string { return m.text }

// MessageName is for schedules. One type stands for many messages.
func (m worded) MessageName() string {
	name, _, _ := strings.Cut(m.text, "(")
	return name
}

// labelled is any other message.
type labelled struct {
	worded
	look process.Look
}

// Look tells the page the label.
func (m labelled) Look() process.Look { return m.look }

func (p parcel) saying(format string, args ...any) worded {
	return worded{p, fmt.Sprintf(format, args...)}
}

func (p parcel) named(name, detail string) labelled {
	return labelled{p.saying("%s()", name), process.Look{Label: strings.TrimSpace(name + " " + detail)}}
}

// folded is a message that the page hides like a heartbeat. A change of members takes some 80 message delays.
func (p parcel) folded(name, detail string) labelled {
	m := p.named(name, detail)
	m.look.Like = "HEARTBEAT"
	return m
}

// show counts a message that leaves, and gives it its text.
func (a *actor) show(p parcel) process.Message {
	a.sent++
	switch m := p.message.(type) {
	case caspaxos.Ask:
		if m.Key != key {
			return p.folded("MEMBERS", m.Kind.String())
		}
		return a.showAsk(p, m)
	case caspaxos.Answer:
		if m.Key != key {
			return p.folded("ackMEMBERS", m.Kind.String())
		}
		return a.showAnswer(p, m)
	case caspaxos.Install:
		return p.folded("INSTALL", "")
	case caspaxos.Installed:
		return p.folded("INSTALLED", "")
	case caspaxos.Page:
		return a.showPage(p, m)
	case caspaxos.Advance:
		a.noteBurial()
	case caspaxos.Advanced:
		return p.named("ADVANCED", fmt.Sprint("age ", m.Age))
	case caspaxos.Younger:
		return p.named("YOUNGER", fmt.Sprint("than age ", m.Age))
	}
	_, name, _ := strings.Cut(fmt.Sprintf("%T", p.message), ".")
	return p.named(strings.ToUpper(name), "")
}

// showPage puts the state into the look, which the hash of a link leaves out.
func (a *actor) showPage(p parcel, m caspaxos.Page) labelled {
	shown := p.named("PAGE", "")
	for _, r := range m.Records {
		if r.Key == key {
			shown.look.Value = []byte(strings.Join(a.rig.calls.tokens(r.Value), " "))
		}
	}
	return shown
}

func (a *actor) showAsk(p parcel, m caspaxos.Ask) worded {
	r := a.rig
	r.rounds.learn(m)
	if o := a.invoked; o != nil && o.Round == m.Round {
		a.invoked = nil
		a.operation(*o)
		a.noteAttempt(m)
	}
	if m.Kind == caspaxos.Prepare {
		a.prepared = m.Round
		return p.saying("READ(L1,%v)", r.rounds.short(m.Round))
	}
	return p.saying("WRITE(L1,%v,%s)", r.rounds.short(m.Round), r.batch(m.Value))
}

// noteAttempt takes the first message of a prepare or an accept, for the stage and the panel.
func (a *actor) noteAttempt(m caspaxos.Ask) {
	c := a.open
	switch {
	case c == nil:
	case m.Kind == caspaxos.Prepare:
		a.rig.rule = c.ruleOfPrepare()
		c.prepared, c.doubted = true, c.attempts
	default:
		a.rig.rule = c.ruleOfAccept(m.Value)
		c.attempts = append(c.attempts, m.Round)
	}
}

func (a *actor) showAnswer(p parcel, m caspaxos.Answer) worded {
	k, other := a.rig.rounds.short(m.Round), a.rig.rounds.short(m.Other)
	switch m.Kind {
	case caspaxos.Promised:
		return p.saying("ackREAD(L1,%v,%v,%s)", k, other, a.rig.batch(m.Value))
	case caspaxos.Accepted:
		return p.saying("ackWRITE(L1,%v)", k)
	case caspaxos.PromiseRefused:
		return p.saying("nackREAD(L1,%v<%v)", k, other)
	default:
		return p.saying("nackWRITE(L1,%v<%v)", k, other)
	}
}

// batch shows a state like a batch of messages, so that each change has its colour.
func (r *rig) batch(v register.Value) string {
	tokens := r.calls.tokens(v)
	if tokens == nil {
		return "⊥"
	}
	return fmt.Sprintf("%q", tokens)
}

// observe writes the reads and writes of the key into the trace, and not those of the configuration.
func (a *actor) observe(o sim.Observation) {
	switch {
	case o.Kind == sim.InvokeRead, o.Kind == sim.InvokeWrite:
		a.invoked = &o
	case a.rig.rounds.knows(o.Round):
		a.operation(o)
	}
}

func (a *actor) operation(o sim.Observation) {
	value := a.rig.batch(o.Value)
	o.Round, o.Higher, o.Value = a.rig.rounds.short(o.Round), a.rig.rounds.short(o.Higher), nil
	e, _ := o.Event()
	switch {
	case o.Kind == sim.InvokeWrite:
		e.Text = fmt.Sprintf("write(%v, %s)", o.Round, value)
	case o.Kind == sim.ReturnRead && o.OK:
		e.Text = fmt.Sprintf("read(%v) commit %s", o.Round, value)
	}
	a.trace(e)
}

// Meaning explains a message that only CASPaxos has. It is empty for other names.
func Meaning(name string) string {
	return map[string]string{
		"ADVANCE":    "The collector asks a proposer to drop its cache, raise its floor, and get older.",
		"ADVANCED":   "The proposer reports its new age. It keeps the key if it has an open attempt.",
		"FORBID":     "The collector tells a copy the new ages. The copy refuses younger requests.",
		"FORBIDDEN":  "The copy has stored the age limit.",
		"REMOVE":     "The collector asks a copy to remove the key, if it still holds just that tombstone.",
		"REMOVED":    "The copy has removed the key, or has a reason to keep it.",
		"YOUNGER":    "The copy refuses a request that was sent before the last collection.",
		"INSTALL":    "The sender tells the members, and asks for an answer.",
		"INSTALLED":  "The sender has stored the members.",
		"MEMBERS":    "The members are the state of a second register. This message reads or writes it.",
		"ackMEMBERS": "A copy of the members' register answers.",
		"STALE":      "The sender knows newer members than the receiver, and tells them.",
		"BEHIND":     "The sender asks whether there are newer members.",
		"PULL":       "A newcomer asks a copy for its states.",
		"PAGE":       "The copy sends its states to a newcomer.",
		"CATCH":      "The sender asks a newcomer whether it has the states of a quorum.",
		"CAUGHT":     "The newcomer reports that it has the states of a quorum.",
	}[name]
}

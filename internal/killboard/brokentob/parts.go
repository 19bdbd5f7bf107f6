package brokentob

import (
	"paxon/conformance"
	"paxon/consensus"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
	"paxon/tob/tobtest"
)

// Part is a broken composition. The suite must find one of its properties violated, under
// conformance.CrashRecovery. More such compositions are in package internal/killboard/flawed.
type Part struct {
	conformance.Flaw
	Variant seasons.Variant
	// By wraps the TOB of its processes. It may be nil.
	By tobtest.By
}

// Check runs the suite on the composition.
func (p Part) Check(a conformance.Assumptions) error {
	f := p.Variant.WithStrictChecks
	if p.By == nil {
		return tobtest.Check(f, a)
	}
	return tobtest.CheckBy(f, p.By, a)
}

// Parts is the gallery.
func Parts() []Part {
	part := func(
		name, broken, source string, flaw func(v seasons.Variant) seasons.Variant, properties ...string,
	) Part {
		return Part{
			Name: name, Broken: broken, Source: source, Properties: properties,
			Variant: flaw(seasons.Paxos()),
		}
	}
	by := func(name, broken string, by tobtest.By, property string) Part {
		return Part{
			Name: name, Broken: broken, Properties: []string{property}, Variant: seasons.Paxos(), By: by,
		}
	}
	return []Part{
		part("delivers-twice", "the first message of a batch is delivered twice", "",
			deliversTwice, sim.Validity),
		part("invents", "it delivers a message that no process has broadcast", "", invents, sim.Validity),
		part("drops", "p1 does not deliver a message that is alone in its batch", "",
			drops, sim.Validity, sim.TotalOrder),
		part("skips", "every fifth instance is not delivered", "", skips, sim.TotalOrder),
		part("reorders", "p1 delivers the messages of a batch in reverse order",
			"", reorders, sim.TotalOrder),
		part("reorders-alike", "all processes deliver the messages of a batch in reverse order", "",
			reordersAlike, sim.ClientOrder),
		part("shifts", "messages are delivered one instance after the position that callers are told",
			"", shifts, sim.TotalOrder),
		part("never-forwards", "messages are not forwarded to the leader",
			"", neverForwards, sim.Termination),
		part("forwards-once", "a FORWARD is sent only once, and may be lost",
			"", forwardsOnce, sim.Termination),
		part("leaves-holes", "processes do not learn which instances others have begun", "trap 4",
			leavesHoles, sim.Agreement, sim.Termination),
		part("turns-forwards", "a FORWARD arrives with the messages of each client in reverse order", "",
			turnsForwards, sim.ClientOrder),
		part("climbs", "after an abort, the next round may still be below the one that won",
			"Figs. 9 and 13 as printed: r := r + n", climbs, sim.Termination),
		part("speaks-too-soon", "the constructor sends messages", "", SpeaksTooSoon, tobtest.Silent),
		part("mute", "consensus never returns", "", Mute, tobtest.NonTriviality, sim.Termination),
		by("completes-twice", "done is called twice", completesTwice(), tobtest.DoneOnce),
		by("returns-too", "done is called although the broadcast has returned a final outcome",
			returnsToo(), tobtest.DoneOnce),
		by("tells-the-dead", "done of an earlier incarnation is called after a crash",
			tellsTheDead(), tobtest.DoneOnce),
		by("places-alike", "all messages of one call get the position of the first",
			placesAlike(), sim.Validity),
		by("tells-the-first", "only the first of the messages of one call gets an outcome",
			tellsTheFirst(), sim.Termination),
		by("tells-too-many", "done is called for one message more than the call has broadcast",
			tellsTooMany(), tobtest.DoneOnce),
		by("synchronous", "done is called before the broadcast has returned",
			synchronous(), tobtest.DoneLater),
	}
}

// over changes the parts that the broadcast of a variant is built from.
func over(v seasons.Variant, change func(h *seasons.Host, parts *tob.Parts)) seasons.Variant {
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		change(&h, &parts)
		return broadcast(h, parts)
	}
	return v
}

// neverForwards sends no FORWARD. Messages that another process than the leader broadcasts are lost.
func neverForwards(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Net = keeping{parts.Net} })
}

type keeping struct{ retransmit.Net[tob.Message] }

func (keeping) SSend(process.ID, tob.Message) retransmit.Ticket { return retransmit.Ticket{} }

// forwardsOnce makes a plain send of each FORWARD. If the link loses it, its messages are lost.
func forwardsOnce(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Net = once{parts.Net} })
}

type once struct{ retransmit.Net[tob.Message] }

func (n once) SSend(to process.ID, m tob.Message) retransmit.Ticket {
	n.Net.Send(to, m)
	return retransmit.Ticket{}
}

// turnsForwards reverses the order of each client's messages in a FORWARD.
func turnsForwards(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Net = turning{parts.Net} })
}

type turning struct{ retransmit.Net[tob.Message] }

func (n turning) SSend(to process.ID, m tob.Message) retransmit.Ticket {
	if f, is := m.(tob.Forward); is {
		m = tob.Forward{Frames: turned(f.Frames)}
	}
	return n.Net.SSend(to, m)
}

// turned are frames of the same messages, with the payloads of each client in reverse order.
func turned(all []byte) []byte {
	payloads := map[tob.Client][][]byte{}
	for m := range tob.Unpack(all) {
		payloads[m.Client] = append(payloads[m.Client], m.Payload)
	}
	var other []byte
	for m := range tob.Unpack(all) {
		left := payloads[m.Client]
		m.Payload, payloads[m.Client] = left[len(left)-1], left[:len(left)-1]
		other = tob.AppendFrame(other, m)
	}
	return other
}

// SpeaksTooSoon sends from the constructor.
func SpeaksTooSoon(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) {
		for _, p := range parts.Net.All() {
			if p != parts.Net.Self() {
				parts.Net.Send(p, tob.Pull{Next: 1})
			}
		}
	})
}

// leavesHoles hides from a process which instances others have begun. So a new leader does not fill the
// instances that an earlier one has left open (trap 4: holes; docs/traps.md).
func leavesHoles(v seasons.Variant) seasons.Variant {
	detector := v.Omega
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		progress := hooks.Progress
		hooks.Progress = func() omega.Progress {
			p := progress()
			p.Highest = 0
			return p
		}
		return detector(h, net, c, hooks)
	}
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Consensus = blind{parts.Consensus} })
}

type blind struct{ consensus.Array }

func (blind) Highest() register.Instance { return 0 }

// climbs hides the round that won from a proposer. After an abort, it only goes on to its next round: r
// := r + n of Figs. 9 and 13. It takes many aborts until that is beyond the round that won.
func climbs(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Consensus = climbing{parts.Consensus} })
}

type climbing struct{ consensus.Array }

func (a climbing) At(l register.Instance) consensus.Consensus { return climber{a.Array.At(l)} }

type climber struct{ consensus.Consensus }

func (c climber) Propose(
	k register.Round, v register.Value, done func(register.Value, bool, register.Round),
) {
	c.Consensus.Propose(k, v, func(decision register.Value, ok bool, _ register.Round) {
		done(decision, ok, register.Round{})
	})
}

// Mute makes consensus never return.
func Mute(v seasons.Variant) seasons.Variant {
	return over(v, func(_ *seasons.Host, parts *tob.Parts) { parts.Consensus = mute{parts.Consensus} })
}

type mute struct{ consensus.Array }

func (a mute) At(l register.Instance) consensus.Consensus { return silent{a.Array.At(l)} }

type silent struct{ consensus.Consensus }

func (c silent) Propose(
	k register.Round, v register.Value, _ func(register.Value, bool, register.Round),
) {
	c.Consensus.Propose(k, v, func(register.Value, bool, register.Round) {})
}

package fast

import (
	"fmt"
	"slices"

	"paxon/consensus"
	"paxon/consensus/votes"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	voting "paxon/seasons/votes"
	"paxon/tob"
)

// Recovery says how a collision ends. It is the parameter of the season.
type Recovery string

// The recoveries, with the communication steps from the offer to the decision.
const (
	Coordinated   Recovery = ""              // 4: the leader picks a value from the votes, and writes it.
	Uncoordinated Recovery = "uncoordinated" // 3: each acceptor picks a value, and votes again.
	Phase1        Recovery = "phase1"        // 6: the leader reads and writes.
)

// ParseRecovery reads the parameter of the season.
func ParseRecovery(text string) (Recovery, error) {
	switch r := Recovery(text); r {
	case Coordinated, "coordinated":
		return Coordinated, nil
	case Uncoordinated, Phase1:
		return r, nil
	}
	return "", fmt.Errorf("fast has the recovery %q: expected coordinated, uncoordinated or phase1; "+
		"leave it out for coordinated", text)
}

// Rules are the two rules that implementations of Fast Paxos differ in.
type Rules struct {
	// Choose picks a value from the reports of a read quorum, or ⊥ if any value is safe.
	Choose func(reports votes.Poll) register.Value
	// Complete reports whether an acceptor has enough votes to recover. Up lists those that Ω trusts.
	Complete func(first votes.Poll, up []process.ID) bool
}

// DefaultRules are the rules of Season. An acceptor waits for all acceptors that it trusts. With the first
// read quorum instead, acceptors would see different votes and collide again (trap Q19, docs/traps.md).
func DefaultRules() Rules {
	return Rules{votes.Poll.Choose, func(first votes.Poll, up []process.ID) bool {
		return !slices.ContainsFunc(up, func(a process.ID) bool { return first.Votes[a].Round.IsZero() })
	}}
}

// Season gives a variant a fast round.
func Season(recovery Recovery) seasons.Season { return DefaultRules().Season(recovery) }

// Season is the season with these rules.
func (rules Rules) Season(recovery Recovery) seasons.Season {
	base := voting.Season()
	recovery, err := ParseRecovery(string(recovery))
	s := base
	s.Check = func(int) error { return err }
	s.Name, s.Parameters = "fast", string(recovery)
	s.Assumes = "that a fast quorum is up and broadcasts rarely overlap, for speed alone"
	s.Takes = []seasons.Claim{seasons.LowestRound, seasons.Phase1, seasons.OneLeader, seasons.Ballots}
	s.Departs = "fast lets all processes write in the lowest round, without the leader"
	s.Contradicts = map[string]string{
		"votes":       "the acceptors of fast tell all learners already",
		"generalized": "both take a broadcast straight to the acceptors, each in its own way",
	}
	s.Apply = seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
		v = base.Apply(withParts(v))
		v.Relaxes = append(slices.Clip(v.Relaxes), seasons.ManyCopies) // Each vote has its value.
		v.Properties = append(slices.Clip(v.Properties), OneOffer, OneRecovery)
		v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
			Name: "fast", Messages: []Message{Any{}, Offer{}}, Waiting: 1,
			New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
				p := seasons.Meet[parts](h)
				p.view = newView(h, net, rules)
				p.acceptor, p.coordinator = newAcceptor(p.view, h), newCoordinator(p.view, h, recovery)
				return p
			},
		})
		return v
	})
	return s
}

// withParts connects the parts of the season with those that every variant has.
func withParts(v seasons.Variant) seasons.Variant {
	classic := v
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		p, array := seasons.Meet[parts](h), classic.Registers(h, net, c)
		copies, ok := array.(register.Voter)
		if !ok { // A vote passes the wrappers by, as it does those of a higher layer.
			copies, ok = seasons.Meet[seasons.Reading](h).Surveyor.(register.Voter)
		}
		if !ok {
			panic(fmt.Sprintf("fast: the registers are a %T: expected a register.Voter", array))
		}
		p.acceptor.copies = copies
		return newRegisters(p.view, array)
	}
	v.Consensus = func(h seasons.Host, r register.Array, c register.Config) consensus.Array {
		return newProposer(classic.Consensus(h, r, c), r, seasons.Meet[parts](h).coordinator)
	}
	v.Broadcast = func(h seasons.Host, from tob.Parts) *tob.TOB {
		p := seasons.Meet[parts](h)
		from.Offers = p.coordinator
		t := classic.Broadcast(h, from)
		p.view.next = t.Next
		return t
	}
	return v
}

// parts are the parts of one incarnation that take ANY and OFFER.
type parts struct {
	view        *view
	acceptor    *acceptor
	coordinator *coordinator
}

func (p *parts) Receive(from process.ID, m Message) bool {
	switch m := m.(type) {
	case Any:
		p.view.onAny(from, m)
	case Offer:
		p.acceptor.onOffer(m)
	}
	return true
}

func (p *parts) Restarted(q process.ID) {
	delete(p.view.told, q) // Its serials begin again.
	p.coordinator.tell(q)
}

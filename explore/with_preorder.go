package explore

import (
	"slices"

	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/sim"
)

// With the season generalized, a search up to round 0 ends where messages are stable. No instance gives them
// positions. That leaves room for a collision and its recovery among three or four acceptors.
//
// The parts are the real ones, and only the links differ. These are bounds, not reductions:
//
//   - All messages of other parts are lost, and so is every NACK.
//   - A process that never leads gets only the votes that it needs for a recovery.
//   - A START arrives only after its PREPARE. Another's OFFER arrives only after a START that lacks its
//     command.

type (
	historyPart = seasons.OwnPart[generalized.Message]
	historyNet  = retransmit.Net[generalized.Message]
)

// untilStable narrows a model of the broadcast in this way, if its bounds ask for it.
func untilStable(m Model, v seasons.Variant, b BroadcastBounds) Model {
	v.Own = slices.Clone(v.Own)
	for i, own := range v.Own {
		part, is := own.(historyPart)
		if !is || b.Rounds > 0 {
			continue
		}
		build := part.New
		part.New = func(h seasons.Host, net historyNet) seasons.Receiver[generalized.Message] {
			return &orderly{Receiver: build(h, star{net, m.Candidates}), self: net.Self()}
		}
		v.Own[i] = part
		narrowed := planFor(v)
		m.Build = func(h *Host) Part { return narrowed.broadcaster(h, b) }
		m.Lost, m.Sometimes = besideStable, b.stableMarks()
	}
	return m
}

func besideStable(m process.Message) bool {
	_, own := m.(generalized.Message)
	_, nack := m.(generalized.Nack)
	return !own || nack
}

// star is links that carry all votes to the processes that may lead, and few to the others.
type star struct {
	historyNet
	candidates []process.ID
}

func (s star) SSend(to process.ID, m generalized.Message) retransmit.Ticket {
	if v, is := m.(generalized.Vote); is && !slices.Contains(s.candidates, to) && !s.recovers(to, v.Ballot) {
		return retransmit.Ticket{}
	}
	return s.historyNet.SSend(to, m)
}

// recovers reports whether an acceptor needs this process's vote to recover. It follows the centre into a
// step. With a unique quorum, it also compares the centre's vote with its own.
func (s star) recovers(to process.ID, b generalized.Ballot) bool {
	centre := s.Self() == b.Round.Process
	return centre && b.Step > 0 || b.Quorum != 0 && (centre || to == s.Self())
}

// orderly gives an acceptor the messages of a ballot in the order PREPARE, START, OFFER.
type orderly struct {
	seasons.Receiver[generalized.Message]
	self     process.ID
	prepared generalized.Ballot
	start    *generalized.Write // Of prepared; nil until it has arrived.
}

func (o *orderly) Receive(from process.ID, m generalized.Message) bool {
	switch m := m.(type) {
	case generalized.Read:
		if o.prepared.Less(m.Ballot) {
			o.prepared, o.start = m.Ballot, nil
		}
	case generalized.Write:
		if m.Ballot != o.prepared {
			return false
		}
		o.start = &m
	case generalized.Offer:
		if from != o.self && !slices.ContainsFunc(m.Commands, o.lacks) { // Its own comes at once.
			return false
		}
	}
	return o.Receiver.Receive(from, m)
}

// lacks reports whether the ballot has begun without a command.
func (o *orderly) lacks(c generalized.Command) bool {
	return o.start != nil && !slices.Contains(o.start.Commands, c)
}

// stableMarks demand a recovery if two processes broadcast. A single leader that never crashes leaves its
// first ballot only after a collision.
func (b BroadcastBounds) stableMarks() []Mark {
	learned := func(name string, first bool) Mark {
		return Mark{name, func(o sim.Observation, _ bool) bool {
			noted, _ := o.Of.(sim.Noted)
			in, learns := generalized.LearnedIn(noted.Fact)
			return learns && first == (in.Round.Number == 1 && in.Step == 0)
		}}
	}
	marks := []Mark{learned("a command is learned in the first ballot", true)}
	senders := slices.DeleteFunc(slices.Clone(b.Broadcasts), func(n int) bool { return n == 0 })
	if len(senders) > 1 {
		marks = append(marks, learned("a command is learned in a later ballot", false))
	}
	return marks
}

package relays

import (
	"math"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/detour"
	"paxon/tob"
)

// Season makes the leader talk to one relay of each group of followers.
func Season() seasons.Season {
	return seasons.Season{
		Name: "relays", Assumes: "that followers rarely fail, for speed alone",
		Takes: []seasons.Claim{seasons.AskingAll},
		Needs: []seasons.Claim{seasons.Acceptors, seasons.WholeValues, seasons.OneLeader, seasons.Proposers},
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
			v.Own = append(slices.Clip(v.Own), seasons.OwnPart[message]{
				Name: "relays", Messages: []message{spread{}, pass{}, vote{}, votes{}, decided{}},
				New: newRelay,
			})
			return detour.Apply(v, func(h seasons.Host) detour.Route { return seasons.Meet[relay](h) })
		}),
	}
}

type message interface{ ofRelays() }

type (
	spread struct {
		Write register.Write
		Group []process.ID
	}
	pass struct {
		Leader process.ID
		Write  register.Write
	}
	vote struct {
		From process.ID
		Ack  register.AckWrite
	}
	votes   struct{ All []vote }
	decided struct {
		Leader   process.ID
		Decision tob.Decision
		Group    []process.ID // Empty on the way from a relay to a member.
	}
)

func (spread) ofRelays()  {}
func (pass) ofRelays()    {}
func (vote) ofRelays()    {}
func (votes) ofRelays()   {}
func (decided) ofRelays() {}

// relay is the season's part at one process, which may be leader, relay and member at once.
type relay struct {
	net   retransmit.Net[message]
	ends  *detour.Ends
	polls []poll // The oldest first.
}

// poll is a WRITE for which a relay collects votes.
type poll struct {
	attempt detour.Attempt
	leader  process.ID
	missing []process.ID
	votes   []vote
}

// mostPolls bounds the polls that never end, because a message is lost or a member refuses.
const mostPolls = 256

func newRelay(h seasons.Host, net retransmit.Net[message]) seasons.Receiver[message] {
	r := seasons.Meet[relay](h)
	r.net, r.ends = net, detour.Of(h)
	return r
}

// toGroups sends a message to the relay that each group has in an instance.
func (r *relay) toGroups(l register.Instance, followers []process.ID, m func(group []process.ID) message) {
	n := len(followers)
	groups := int(math.Sqrt(float64(n)))
	for i := range groups {
		group := followers[i*n/groups : (i+1)*n/groups]
		r.net.Send(group[uint64(l)%uint64(len(group))], m(group))
	}
}

func (r *relay) Write(w register.Write, to []process.ID) {
	r.toGroups(w.Instance, to, func(group []process.ID) message { return spread{w, group} })
}

func (r *relay) Ack(a register.AckWrite, via process.ID) { r.net.Send(via, vote{r.net.Self(), a}) }

func (r *relay) Decision(d tob.Decision, to []process.ID) {
	r.toGroups(d.Instance, to, func(group []process.ID) message { return decided{r.net.Self(), d, group} })
}

func (r *relay) Receive(from process.ID, m message) bool {
	switch m := m.(type) {
	case spread:
		p := poll{attempt: detour.OfWrite(m.Write), leader: from, missing: slices.Clone(m.Group)}
		r.polls = append(r.polls[max(0, len(r.polls)+1-mostPolls):], p)
		r.toOthers(m.Group, pass{from, m.Write})
		r.ends.Write(from, m.Write, r.net.Self())
	case pass:
		r.ends.Write(m.Leader, m.Write, from)
	case vote:
		r.count(m)
	case votes:
		for _, v := range m.All {
			r.ends.Ack(v.From, v.Ack)
		}
	case decided:
		r.toOthers(m.Group, decided{Leader: m.Leader, Decision: m.Decision})
		r.ends.Decision(m.Leader, m.Decision)
	}
	return true
}

func (r *relay) toOthers(group []process.ID, m message) {
	for _, p := range group {
		if p != r.net.Self() {
			r.net.Send(p, m)
		}
	}
}

// count adds a vote to its poll. The last vote of the group ends the poll.
func (r *relay) count(v vote) {
	i := slices.IndexFunc(r.polls, func(p poll) bool {
		return p.attempt == detour.OfAck(v.Ack) && slices.Contains(p.missing, v.From)
	})
	if i < 0 {
		return
	}
	p := &r.polls[i]
	p.votes = append(p.votes, v)
	p.missing = slices.DeleteFunc(p.missing, func(q process.ID) bool { return q == v.From })
	if len(p.missing) == 0 {
		r.net.Send(p.leader, votes{p.votes})
		r.polls = slices.Delete(r.polls, i, i+1)
	}
}

func (r *relay) Restarted(process.ID) {}

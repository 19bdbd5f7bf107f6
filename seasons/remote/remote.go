package remote

import (
	"slices"

	"paxon/consensus"
	"paxon/leader"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// Apply gives a variant roles.
func Apply(v seasons.Variant, r *seasons.Roles) seasons.Variant {
	v.Roles = r
	v.Properties = append(slices.Clip(v.Properties), ResponseOrder, ResponseAgreement, Release)
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[tob.RoleMessage]{
		Name: "roles", Messages: []tob.RoleMessage{tob.Response{}, tob.Ask{}},
		New: func(h seasons.Host, net retransmit.Net[tob.RoleMessage]) seasons.Receiver[tob.RoleMessage] {
			l := seasons.Meet[links](h)
			l.Net, l.witness = net, h.Witness
			return l
		},
	})
	inner, broadcast := v.Consensus, v.Broadcast
	v.Consensus = func(h seasons.Host, registers register.Array, c register.Config) consensus.Array {
		return draining{inner(h, registers, c)}
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		l := seasons.Meet[links](h)
		parts.Leader = election{parts.Leader, r}
		parts.Roles = &tob.Roles{
			Net: l, Keepers: r.KeepersOf(h.Net.All()), Learners: r.Learners, Acceptors: r.Acceptors,
			Auxiliary: r.Auxiliary,
		}
		watched := forgetting{Array: parts.Consensus, witness: h.Witness}
		switch self := h.Net.Self(); {
		case r.Assists(self):
			watched.reliesOn = 1
		case !r.Keeps(self):
			watched.reliesOn = process.Majority(len(parts.Roles.Keepers))
		}
		parts.Consensus = watched
		l.tob = broadcast(h, parts)
		return l.tob
	}
	return v
}

// draining is consensus that drops the answers which it would reject. They are to an earlier incarnation that
// had come further. A remote acceptor would repeat them, and so block its link. The keepers may have lost the
// end of their histories, and need that link to read the decisions again.
type draining struct{ consensus.Array }

func (c draining) Receive(from process.ID, m register.Message) bool {
	accepted := c.Array.Receive(from, m)
	switch m.(type) {
	case register.Read, register.Write:
		return accepted
	}
	return true
}

// election hides a leader that is no proposer. Ω never trusts one, but a script may elect any process.
type election struct {
	part  leader.Leader
	roles *seasons.Roles
}

func (e election) Leader() (process.ID, bool) {
	if p, ok := e.part.Leader(); ok && e.roles.Proposes(p) {
		return p, true
	}
	return 0, false
}

// links carries RESPONSE and ASK for the broadcast, and shows each receipt to the witness.
type links struct {
	process.Net[tob.RoleMessage]
	witness process.Witness
	tob     *tob.TOB
}

func (l *links) Send(to process.ID, m tob.RoleMessage) {
	if response, ok := m.(tob.Response); ok && l.witness != nil {
		for _, r := range response.Receipts {
			l.witness.Note(responded{r, l.tob.Next()})
		}
	}
	l.Net.Send(to, m)
}

func (l *links) Receive(from process.ID, m tob.RoleMessage) bool {
	l.tob.ReceiveRole(from, m)
	return true
}

// Restarted has nothing to repeat: the next heartbeat of a learner brings a new ASK.
func (*links) Restarted(process.ID) {}

package walk

import (
	"slices"
	"time"

	"paxon/process"
)

// emptiedNewcomer is a story in which a member misses the promotion of a newcomer, and meets it only on an
// empty directory. The operator then replaces the newcomer, as its log says.
func emptiedNewcomer(promotion Step, newcomer, stale process.ID) []Step {
	promotion.N = Late
	return []Step{
		promotion,
		{Do: Stop, P: stale},
		{Do: Start, P: newcomer},
		{Do: Empty, P: newcomer, Q: stale},
		{Do: Mend},
		{Do: Replace, P: newcomer, Q: newcomer + 1},
	}
}

// empty breaks a rule of the manual, and judges OW18. Stale is 0, or a member that has never met the process.
func (o registerRules) empty(p *host, stale process.ID) {
	o.crash(o.cluster.Kill, p.id)
	p.gone, p.emptied = true, true
	if stale == 0 {
		o.cluster.Start(p.id)
	} else {
		o.meetFirst(p.id, stale)
	}
	time.Sleep(2 * glance)
	s, err := p.acceptor().Status(o.t.Context())
	if err != nil {
		o.endCopy(p) // A peer has told it.
		return
	}
	if int(p.id) > o.founders && slices.Contains(s.Configuration.Acceptors(), p.id) {
		fail(Guarded, "the emptied newcomer %v has taken a vote", p.id)
	}
	for _, id := range without(o.newest.Members(), stale) {
		if s.Links.Peers[id].Connects > 0 && slices.Contains(o.goal, p.id) {
			fail(Guarded, "%v talks to the emptied voter %v", id, p.id)
		}
	}
	o.crash(o.cluster.Kill, p.id)
}

// meetFirst restarts the cluster, so that a stale member meets an emptied process before it hears of the
// lost directory. The others come later, and do not reach that process.
func (o registerRules) meetFirst(emptied, stale process.ID) {
	others := without(o.where((*host).runs), stale)
	o.suffer(Step{Do: PowerCut})
	o.cutOff(emptied, others...)
	o.cluster.Start(emptied, stale)
	time.Sleep(2 * glance)
	o.sufferAll(Start, others)
}

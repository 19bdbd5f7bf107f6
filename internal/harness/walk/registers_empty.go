package walk

import (
	"errors"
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
func (k *keeper) empty(p *post, stale process.ID) {
	k.halt(Kill, p.id)
	p.gone, p.emptied = true, true
	if stale == 0 {
		k.cluster.Start(p.id)
	} else {
		k.meetFirst(p.id, stale)
	}
	time.Sleep(2 * glance)
	s, err := p.Status(k.t.Context())
	if err != nil {
		_, p.Registers = k.cluster.AwaitEnd(p.id), nil // A peer has told it.
		return
	}
	refusal := errors.New("expected a refusal")
	if p.Config().Join && slices.Contains(s.Configuration.Acceptors(), p.id) {
		k.must(Guarded, refusal, "the emptied newcomer %v has taken a vote", p.id)
	}
	for _, id := range without(k.now.Members(), stale) {
		if s.Links.Peers[id].Connects > 0 && slices.Contains(k.goal, p.id) {
			k.must(Guarded, refusal, "%v talks to the emptied voter %v", id, p.id)
		}
	}
	k.halt(Kill, p.id)
}

// meetFirst restarts the cluster, so that a stale member meets an emptied process before it hears of the
// lost directory. The others come later, and do not reach that process.
func (k *keeper) meetFirst(emptied, stale process.ID) {
	others := without(k.those((*post).runs), stale)
	k.halt(PowerCut, 0)
	k.cut(emptied, others...)
	k.cluster.Start(emptied, stale)
	time.Sleep(2 * glance)
	for _, id := range others {
		k.cluster.Start(id)
	}
}

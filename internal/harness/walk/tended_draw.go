package walk

import (
	"slices"

	"paxon/process"
)

// tendedSetting is setting for a tended walk. Plain broadcast keeps its history, so no process is left
// behind.
func (d *drawer) tendedSetting() Setting {
	d.fill(Wait, []int{
		Start: 1, Stop: 2, Kill: 3, PowerCut: 2, Lose: 4, Empty: 1, Flood: 1, Truncate: 2,
		Replace: 3, Remove: 1, Cancel: 1, Lead: 1, Backup: 2, Restore: 1, Cycle: 2,
		Join: 9, Rejoin: 3, Cut: 4, Partition: 4, Pause: 3, Block: 6, Wait: 1,
	})
	s := Setting{
		Subject: pick(d, Broadcast, Machine, Machine, Machine, Store), Founders: pick(d, 1, 2, 3, 3, 3, 3, 4),
		Tended: true,
	}
	s.Retain, s.Slow = s.Subject != Broadcast && d.IntN(3) == 0, s.Subject == Machine && d.IntN(4) == 0
	if s.Subject == Machine && !s.Retain && !s.Slow { // Only these few walks can have a Block.
		d.urn = append(d.urn, slices.Repeat([]Kind{Block}, len(d.urn)/4)...)
	}
	return s
}

// tendedStep is step for a tended walk. Its faults prefer the leader, the holder of the term and a spare.
func (d *drawer) tendedStep(o *operator) Step {
	down := o.those(o.everybody(), func(h *host) bool { return !h.runs() && !h.gone })
	switch {
	case len(down) > 0 && (d.IntN(6) == 0 || !o.owes() && d.IntN(4) > 0):
		return Step{Do: Start, P: pick(d, down...), Haste: d.haste()}
	case o.troubled() && d.IntN(3) == 0:
		return Step{Do: Mend, Haste: d.haste()}
	}
	s := Step{Do: pick(d, d.urn...), P: pick(d, o.everybody()...), Haste: d.haste()}
	fresh, other := o.fresh(), pick(d, o.staying()...)
	learner := pick(d, without(o.now.Learners, o.now.Members...)...)
	leader, holder := o.chiefs()
	switch s.Do {
	case Kill, PowerCut:
		s.P = pick(d, s.P, s.P, leader, 0)
	case Replace:
		s.Q, s.N = learner, Known
	case Join:
		s.P, s.Q, s.N = 0, fresh, pick(d, AsMember, AsMember, AsSpare, AsSpare, AsLearner, TooOld, Broken)
	case Rejoin:
		s.P, s.Q = pick(d, o.all()...).id, fresh
	case Cut:
		s.P, s.Q = pick(d, s.P, leader, leader), pick(d, other, holder)
	case Partition, Pause:
		s.P, s.Q = pick(d, s.P, leader, holder), pick(d, 0, other, learner)
	case Block:
		s.Q = holder
	case Start, Restore, Cycle, Flood, Truncate, Cancel, Wait:
		s = d.details(o, s, fresh, Comes)
	default:
	}
	return s
}

// tendedStory is story for a tended walk.
func (d *drawer) tendedStory(o *operator, s Step) Step {
	if d.IntN(2) == 0 {
		return s
	}
	fresh, member := o.fresh(), pick(d, o.now.Members...)
	leader, _ := o.chiefs()
	switch founders := pick(d, 1, 1, 2, 3); {
	case s.Do == Lose:
		s.Haste, d.ahead = pick(d, 0, linkDelay), []Step{{Do: Rejoin, P: s.P, Q: fresh}}
	case s.Do == Cut || s.Do == Partition:
		d.ahead = []Step{{Do: Wait}}
	case s.Do == Join && s.N == AsSpare:
		d.ahead = pick(d,
			[]Step{{Do: Lose, P: member}, {Do: Lose, P: fresh}, {Do: Rejoin, P: fresh, Q: fresh + 1}},
			[]Step{{Do: Pause, P: leader, Q: fresh}},
			[]Step{{Do: Cut, P: leader, Q: member}, {Do: Wait}})
	case s.Do == Join && d.IntN(2) == 0: // The newcomer needs an image.
		d.ahead = []Step{s}
		return Step{Do: Truncate}
	case s.Do == Join: // It is down before it votes.
		s.Haste = linkDelay
		d.ahead = []Step{{Do: Kill, P: fresh}, {Do: Replace, P: member, Q: fresh, N: Known}, {Do: Wait}}
	case s.Do == Backup:
		d.ahead = []Step{{Do: Restore, N: founders}, {Do: Join, Q: process.ID(founders + 1)}}
	}
	return s
}

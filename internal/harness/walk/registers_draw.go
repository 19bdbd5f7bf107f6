package walk

import (
	"math/rand/v2"
	"slices"
	"testing"

	"paxon/internal/tooling/bandwidth"
	"paxon/process"
)

// DrawRegisters is Draw for the subject Registers. Every tenth walk is a short one, with long values on thin
// links. Every third begins in distant regions. Every sixth has bursts on slow disks. Another sixth
// begins with a new voter that loses its directory. A further sixth has slow fsyncs, unless links are thin.
func DrawRegisters(t *testing.T, seed uint64) (Script, *Failure) {
	t.Helper()
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, 0))}
	s := Setting{Subject: Registers, Founders: pick(d, 1, 2, 3, 3, 3, 3, 3, 4, 5)}
	d.fill(Mend, registersWeights())
	d.left += fewestSteps
	switch {
	case seed%10 == 0:
		s.Thin, s.Founders, d.left = 10*bandwidth.Mbit, max(s.Founders, 3), 4
		d.ahead = []Step{
			{Do: Flood, P: 2, N: pick(d, 16, 32, 64)},
			pick(d, Step{Do: Backup, P: 1}, Step{Do: Remove, P: 3},
				Step{Do: Replace, P: 3, Q: process.ID(s.Founders + 1)}),
		}
	case seed%6 == 5:
		s = d.slowDisks(s)
	case seed%6 == 1:
		s.Founders = max(s.Founders, 3)
		newcomer := process.ID(s.Founders + 1)
		promotion := pick(d, Step{Do: Add, P: newcomer}, Step{Do: Replace, P: 1, Q: newcomer})
		d.ahead = emptiedNewcomer(promotion, newcomer, 3)
	case seed%3 == 0:
		d.ahead = []Step{{Do: Distance, P: process.ID(1 + d.IntN(s.Founders))}}
	}
	next := d.keepingMachines(seed)
	s.Snapshots = seed%6 == 3 || seed%6 == 4
	if s.Snapshots {
		next = next.with(seed, rollBackStream, (*drawer).rollBack)
	}
	if seed%6 == 2 {
		next = next.with(seed, degradeStream, (*drawer).degrade)
	}
	return judgeSteps(play(t, s, next))
}

func registersWeights() []int {
	return []int{
		Start: 1, Stop: 2, Kill: 3, PowerCut: 3, Lose: 4, Empty: 2, Pause: 3, Stall: 3, Cut: 2, Partition: 1,
		Mend: 1, Add: 4, Learn: 1, Replace: 6, Remove: 4, Cancel: 12, Backup: 2, Restore: 3, Cycle: 2,
		Contend: 2, Purge: 3,
	}
}

// stepOnRegisters draws a step, which may be impossible. An operator tends to mend what is wrong.
func (d *drawer) stepOnRegisters(of *operator) Step {
	o := registerRules{of}
	members := slices.Concat(o.newest.Members(), o.newest.Target)
	s := Step{Do: pick(d, d.urn...), P: pick(d, members...), Haste: d.haste()}
	if d.IntN(5) == 0 || len(o.serving()) == 0 && d.IntN(4) > 0 {
		s.Do = Start
		if len(o.cuts) > 0 || o.host(s.P).runs() && !o.host(s.P).able() {
			s.Do = Mend
		}
	}
	switch arrival := pick(d, Comes, Comes, Comes, Late); s.Do {
	case Kill, PowerCut:
		s.P, s.Busy = pick(d, s.P, s.P, s.P, s.P, 0), d.busy()
	case Lose: // Also a process that was removed, and has run on.
		s.P = pick(d, o.all()...).id
	case Cut:
		s.Q = pick(d, members...)
	case Add, Learn:
		s.P, s.N, s.At = o.fresh(), arrival, s.P
	case Replace:
		s.Q, s.N, s.At = o.fresh(), arrival, pick(d, members...)
	case Remove:
		s.At = pick(d, members...)
	case Restore:
		s.N = pick(d, 1, 2, 3, 3)
	case Cycle:
		s.N, s.Away = d.IntN(3), d.away()
	case Contend:
		s.P, s.N = pick(d, 0, s.P), pick(d, 10, 30, 100)
	case Purge:
		s.Q, s.N = pick(d, members...), purgedKeys
	default:
	}
	return s
}

// storyOnRegisters lets half of some steps begin a longer story.
func (d *drawer) storyOnRegisters(o *operator, s Step) Step {
	others, fresh := without(o.goal, s.P), o.fresh()
	if d.IntN(2) == 0 || s.Haste > 0 || s.P == 0 || len(others) < 2 || o.Thin > 0 {
		return s
	}
	switch s.Do {
	case Lose: // All machines are lost, one after the other.
		d.ahead = []Step{{Do: Replace, P: s.P, Q: fresh}}
		for _, id := range others {
			fresh++
			d.ahead = append(d.ahead, Step{Do: Lose, P: id}, Step{Do: Replace, P: id, Q: fresh})
		}
	case Kill, Stop: // The process misses replacements, and is then needed.
		for range 1 + d.IntN(3) {
			d.ahead = append(d.ahead, Step{Do: Replace, P: others[0], Q: fresh}, Step{Do: Lose, P: others[0]})
			others, fresh = append(others[1:], fresh), fresh+1
		}
		returns := pick(d, Start, Start, Empty)
		d.ahead = append(d.ahead, Step{Do: Kill, P: others[0]}, Step{Do: returns, P: s.P})
	case Pause, Stall:
		d.ahead = []Step{{Do: pick(d, Stop, Remove), P: others[0]}}
	default:
	}
	return s
}

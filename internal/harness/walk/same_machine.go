package walk

import (
	"math/rand/v2"
	"slices"

	"paxon/node"
	"paxon/process"
)

// A machine that has lost its disk gets a new one, and runs the newcomer at its old address.

const (
	// machineStream separates these draws from the others of a seed.
	machineStream = 1
	// keepChance is the share of lost processes whose replacement keeps the machine.
	keepChance = 0.75
	// lossChance is the share of replaced processes that lose their disk just before, if they still have it.
	lossChance = 0.5
)

// joinAs makes the configuration of a newcomer as the reader of its file does.
func joinAs(c *node.Config, address string) {
	delete(c.Peers, c.Process)
	c.Join = false
	c.JoinAs = address
	*c = c.Joined()
}

// replacesByManual reports whether a step is a replacement whose newcomer has a copy of a founder's file.
func (s Step) replacesByManual() bool { return s.Do == Replace && (s.N == Comes || s.N == Late) }

// keepingMachines is next, with some replacements on the same machine. Every sixth walk begins with one, if
// its founders can spare a disk. The walks of Registers lose enough disks by themselves.
func (d *drawer) keepingMachines(seed uint64) source {
	chance := rand.New(rand.NewPCG(seed, machineStream))
	beginsWithOne := seed%6 == 5
	return func(o *operator) (Step, bool) {
		if beginsWithOne {
			beginsWithOne = false
			founder := process.ID(1 + chance.IntN(o.founders))
			loss := Step{Do: Lose, P: founder}
			replacement := Step{Do: Replace, P: founder, Q: o.fresh()}
			if len(d.ahead) == 0 && o.can(loss) && o.can(replacement) {
				replacement.SameMachine = true
				d.ahead = []Step{replacement}
				return loss, true
			}
		}
		s, more := d.next(o)
		if s.SameMachine || !s.replacesByManual() {
			return s, more
		}
		loss := Step{Do: Lose, P: s.P}
		if o.Subject != Registers && o.can(loss) && chance.Float64() < lossChance {
			d.ahead = slices.Insert(d.ahead, 0, s)
			return loss, true
		}
		s.SameMachine = o.vacant(s.P) && chance.Float64() < keepChance
		return s, more
	}
}

// vacant reports whether a newcomer can take the address of a process. After a move by files alone, the
// configuration may have that address for a member that stays.
func (s *site) vacant(id process.ID) bool {
	h := s.hosts[id]
	return h != nil && h.gone && !h.reused && !s.refiled
}

// welcomeSuccessor is welcome for the newcomer of a Replace.
func (o *operator) welcomeSuccessor(s Step) map[process.ID]string {
	if !s.SameMachine {
		return o.welcome(s.Q, s.N)
	}
	old := o.hosts[s.P]
	h := o.newHost(s.Q)
	h.newcomer = true
	h.address = old.address
	// The present files keep the address. A later move may give it to a founder, whose file must then have
	// another one for the lost process.
	old.address = o.newAddress("lost")
	old.reused = true
	if s.N != Late {
		o.start(h)
	}
	return map[process.ID]string{h.id: h.address}
}

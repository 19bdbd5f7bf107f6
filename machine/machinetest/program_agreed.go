package machinetest

import (
	"fmt"
	"time"

	"paxon/machine/machinetest/rig"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
)

// agree gives the replicas their versions and their clock, and terms if the program has a job.
func (r *run) agree(c *rig.Config) {
	if c.FirstVersion = r.Version; r.plan.upgrades {
		c.FirstVersion--
	}
	c.Version = func(h seasons.Host) uint32 { return r.version(h.Net.Self()) }
	c.Clock = func(seasons.Host) time.Time { return r.now() }
	if r.Job != nil {
		c.Part.TermTimeout = 40 * time.Millisecond
	}
}

// version is that of the next start of a process.
func (r *run) version(p process.ID) uint32 {
	if r.old[p] {
		return r.Version - 1
	}
	return r.Version
}

// inForce tells the version of a command, if the run has two.
func (r *run) inForce(c state.Command) string {
	if !r.plan.upgrades {
		return ""
	}
	return fmt.Sprintf(" at v%d", c.Version)
}

// campaign lets each replica seek a term again and again, as Replica.Lead does.
func (r *run) campaign() {
	c := r.cluster
	if r.Job == nil || c.Healed() {
		return
	}
	for replica := range c.up() {
		c.at(replica.Self(), (*rig.Replica).Campaign)
	}
	c.World.At(10*time.Millisecond, r.campaign)
}

// work takes a step of the job at each replica that believes to hold a term. As with Term.Do, a job waits for
// the outcome of its last command.
func (r *run) work(dice uint64) {
	c := r.cluster
	for replica := range c.up() {
		p := replica.Self()
		c.at(p, func(*rig.Replica) {
			term := replica.Term()
			if term == 0 || r.awaits[replica] == term {
				return
			}
			e, ok := r.draw(p, r.Job, dice+uint64(p), fmt.Sprintf("in term %d calls", term))
			if ok && replica.Submit([]state.Entry{state.InTerm(term, e.Command)}, func(o []state.Outcome) {
				if c.waiting[replica]--; r.awaits[replica] == term {
					delete(r.awaits, replica)
				}
				if len(o) > 0 && o[0].Status == state.Fenced {
					r.tell(p, "hears that %s is fenced off", e.Command)
				}
			}) {
				c.waiting[replica]++
				r.awaits[replica] = term
			}
		})
	}
}

// countAgreed counts the terms and the upgrade that commands have seen.
func (r *run) countAgreed() {
	var term uint64
	for _, c := range r.commands {
		if c.Term > term {
			term = c.Term
			r.tally.terms++
		}
		if r.plan.upgrades && c.Version == r.Version {
			r.tally.upgrades = 1
		}
	}
}

package tob

import (
	"paxon/process"
	"paxon/register"
)

// Without stable storage a restart erases the copies of a process (Winter). With Editing.Lives, each new
// configuration names the incarnations that are known by then. Their earlier incarnations had ended before
// any instance of that configuration began. So they have lost nothing of these instances, and count again.

// Life is the incarnation in which a process counts for an instance, with the same proviso as Members.
func (c *Configurations) Life(l register.Instance, p process.ID) process.Incarnation {
	return c.at(l).Life(p)
}

// Counts reports whether an incarnation of this process counts for an instance, if all below next are
// delivered. The answer is known unless a later configuration may hold for the instance.
func (c *Configurations) Counts(l, next register.Instance, i process.Incarnation) (counts, known bool) {
	v, of := &c.view.Value, c.at(l)
	return l >= of.From && of.Life(v.self) == i,
		l < max(next, v.latest.From)+register.Instance(v.latest.Limits.Window)
}

// Settled reports whether the newest configuration is in force, and its members hold all earlier instances.
// No quorum of an earlier configuration is needed any more.
func (t *TOB) Settled() bool { return !t.Configurations.Pending() && t.held(t.Configurations.Latest()) }

// withIncarnations names the incarnations that this process knows of.
func (t *TOB) withIncarnations(c Configuration) Configuration {
	if !t.Editing.Lives {
		return c
	}
	var lives []Run
	for _, p := range c.Processes() {
		if i := max(c.Life(p), t.incarnationOf(p)); i > 1 {
			lives = append(lives, Run{Process: p, Incarnation: i})
		}
	}
	c.Lives = lives
	return c
}

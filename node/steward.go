package node

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// steward makes the edits that no operator asks for. At each process it announces the label. At the leader it
// looks after the processes that have joined: see chore. It has no timer while there is nothing to wait for.
//
// Each edit is bound to the configuration that it was planned on. So a deposed or slow steward undoes
// nothing. Safety rests on the edits alone, and on none of the times here.
type steward struct {
	node      *Node
	leading   time.Time // Since when this process leads, zero if it does not.
	announced bool
	// goals has the leader's next instance at the time when each process was heard again.
	goals map[process.ID]register.Instance
	said  map[string]string // The last failure of each kind of edit, which is logged once.
}

func (n *Node) runSteward() {
	s := &steward{node: n, said: map[string]string{}}
	for {
		configured, elected := n.roster.changed.Watch(), n.election.changes.Watch()
		var later <-chan time.Time
		if announcing, tending := s.announce(), s.tend(); announcing || tending {
			later = time.After(n.options.Omega.Interval)
		}
		select {
		case <-configured:
		case <-elected:
		case <-later:
		case <-n.Done():
			return
		}
	}
}

// announce tells the cluster the name and the bytes of this process, and its address if it has enrolled. That
// happens once in each start. It reports whether it must try again.
func (s *steward) announce() (again bool) {
	n, c := s.node, *s.node.roster.latest.Load()
	if s.announced || n.Leader() == 0 || !slices.Contains(c.Processes(), n.id) {
		return false
	}
	home := c.Home(n.id)
	label, e := home.Label, tob.Edit{}
	label.Name, label.Meta = cmp.Or(n.config.Name, label.Name), cmp.Or(n.config.Meta, label.Meta)
	if label != home.Label {
		e.Labels = map[process.ID]tob.Label{n.id: label}
	}
	if own := n.config.Peers[n.id]; n.config.Joining.claim != "" && own != home.Address {
		e.Addresses = map[process.ID]string{n.id: own}
	}
	const what = "announce the name and the address"
	switch other := named(c, label.Name); {
	case e.Labels == nil && e.Addresses == nil:
		// An earlier configuration may agree by chance. Later, an operator may give another address.
		s.announced = c.Epoch >= n.roster.told.Load()
		return false
	case other != 0 && other != n.id:
		s.failed(what, fmt.Errorf("%v has the name %q: expected a name of its own", other, label.Name))
		return false
	}
	s.make(c, e, what)
	return true
}

// tend makes the leader's next edit, if one is due. It reports whether it must look again.
func (s *steward) tend() (again bool) {
	n, c := s.node, *s.node.roster.latest.Load()
	if n.Leader() != n.id || !tended(c) {
		s.leading = time.Time{}
		return false
	}
	if s.leading.IsZero() {
		s.leading, s.goals = time.Now(), map[process.ID]register.Instance{}
	}
	seen, err := ask(n.stopped, n.running, func() map[process.ID]condition { return s.look(c) })
	if err != nil {
		return false
	}
	e, what := chore(c, seen, n.patience(), cmp.Or(n.config.ReplaceAfter, defaultReplaceAfter))
	if what != "" {
		s.make(c, e, what)
	}
	return true
}

// tended reports whether a configuration has a process that has joined, and is no member yet.
func tended(c tob.Configuration) bool {
	return slices.ContainsFunc(c.Learners, func(p process.ID) bool {
		h := c.Home(p)
		return h.Label.Wish != tob.NoWish || h.Label.Claim != "" && h.Directory == ""
	})
}

// condition is how the leader sees a process.
type condition struct {
	silence time.Duration
	ready   bool // It is up, and has delivered all that the leader had when it came up.
	met     bool // It has run at some time.
}

// look returns the condition of each process. It runs on the event loop, while the steward waits.
func (s *steward) look(c tob.Configuration) map[process.ID]condition {
	n := s.node
	seen := map[process.ID]condition{}
	for _, p := range c.Processes() {
		heard := n.loop.heard[p]
		up := time.Since(heard.at) < n.options.Omega.Timeout
		if !up {
			delete(s.goals, p)
		} else if s.goals[p] == 0 {
			s.goals[p] = n.loop.parts.TOB().Next()
		}
		seen[p] = condition{
			silence: n.silence(p, s.leading), ready: up && heard.next >= s.goals[p],
			met: c.Home(p).Directory != "" || n.directoryOf(p) != "",
		}
	}
	seen[n.id] = condition{ready: true, met: true}
	return seen
}

// make asks for an edit. After a failure it pauses, unless the configuration changes or a peer connects.
func (s *steward) make(c tob.Configuration, e tob.Edit, what string) {
	n := s.node
	configured, connected := n.roster.changed.Watch(), n.connects.Watch()
	ctx, cancel := context.WithTimeout(n.stopped, n.patience())
	defer cancel()
	err := n.amend(ctx, c, e)
	if err == nil {
		n.log.WithField("edit", what).Info("asked for an edit")
		return
	}
	select {
	case <-configured:
	case <-connected:
	case <-ctx.Done():
		s.failed(what, err)
	}
}

func (s *steward) failed(what string, err error) {
	if s.node.Err() == nil && s.said[what] != err.Error() {
		s.said[what] = err.Error()
		s.node.log.WithField("edit", what).WithError(err).Warn("an edit is not possible yet")
	}
}

// chore returns the edit that is due, and says what it does. The text is empty if none is due. A process is
// late after the patience, and dead after the longer time.
func chore(
	c tob.Configuration, seen map[process.ID]condition, patience, dead time.Duration,
) (e tob.Edit, what string) {
	those := func(among []process.ID, such func(p process.ID) bool) []process.ID {
		return slices.DeleteFunc(slices.Clone(among), func(p process.ID) bool { return !such(p) })
	}
	ready := func(w tob.Wish) []process.ID {
		return those(c.Learners, func(p process.ID) bool { return c.Waits(p, w) && seen[p].ready })
	}
	newcomers, spares := ready(tob.WishMember), ready(tob.WishSpare)
	// With auxiliaries, the target also has the members that are demoted, for as long as they are down.
	if c.Target != nil && len(c.Auxiliaries) == 0 {
		late := those(c.Joiners(), func(p process.ID) bool {
			if c.Home(p).Label.Wish != tob.NoWish {
				return seen[p].silence >= patience
			}
			return seen[p].silence >= dead && len(newcomers) > 0 // An operator has added it.
		})
		if len(late) == 0 {
			return e, ""
		}
		return postponing(c, late), fmt.Sprintf("leave %v a learner, because it is down", late)
	}
	failed := those(c.Goal(), func(p process.ID) bool { return seen[p].silence >= dead })
	absent := those(c.Learners, func(p process.ID) bool {
		unstarted := c.Home(p).Label.Claim != "" && !seen[p].met && !slices.Contains(c.Goal(), p)
		return seen[p].silence >= dead && (unstarted || c.Waits(p, tob.WishMember))
	})
	switch {
	case len(newcomers) > 0:
		return tob.Edit{Add: newcomers}, fmt.Sprintf("make %v a member", newcomers)
	case len(spares) > 0 && len(failed) > 0:
		return tob.Edit{Add: spares[:1], Remove: failed[:1]},
			fmt.Sprintf("replace %v, which is down, by the spare %v", failed[0], spares[0])
	case len(absent) > 0:
		return tob.Edit{Remove: absent}, fmt.Sprintf("remove %v, which has not completed its join", absent)
	}
	return e, ""
}

// postponing returns the edit that takes some learners out of the target. They keep their wishes. That calls
// off the replacement that a spare, or the new process of an operator, is part of. Other removals go on.
func postponing(c tob.Configuration, late []process.ID) tob.Edit {
	e, replaces := tob.Edit{Learn: slices.Clone(late), Labels: map[process.ID]tob.Label{}}, false
	for _, p := range late {
		e.Labels[p] = c.Home(p).Label
		replaces = replaces || e.Labels[p].Wish != tob.WishMember
	}
	for _, p := range c.Members {
		switch {
		case replaces || slices.Contains(c.Target, p):
		case slices.Contains(c.Learners, p):
			e.Learn = append(e.Learn, p)
		default:
			e.Remove = append(e.Remove, p)
		}
	}
	slices.Sort(e.Learn)
	return e
}

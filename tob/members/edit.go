package members

import (
	"cmp"
	"fmt"
	"slices"

	"paxon/internal/ids"
	"paxon/process"
)

// Edit is a reconfiguration: a change to the newest configuration, whichever that is when the edit is
// decided. So edits that are requested at the same time are all made. A part of an edit that holds already
// changes nothing.
type Edit struct {
	// Add become members, after they have caught up as learners. Learn become or stay learners. Remove leave
	// the cluster for ever.
	Add, Learn, Remove []process.ID
	// Assist become auxiliaries. TOB.Edit also takes them from Add: see Roles.Assign.
	Assist []process.ID
	// Addresses are for new processes, and for those that have moved.
	Addresses map[process.ID]string
	// Labels replace those of some processes. All builds of the cluster must read LabelledFormat.
	Labels map[process.ID]Label
	// AddDisks get the next numbers, unless their names are in use. RemoveDisks are numbers from 1.
	AddDisks    []process.SharedDisk
	RemoveDisks []int
	// Leader is to lead until it restarts. 0 keeps the preference.
	Leader process.ID
	// Limits replace those of the cluster, except where they are 0.
	Limits Agreed
	// Cancel first calls off the change of members that waits, if there is one. The members stay. Processes
	// that were new to the cluster are removed. Those with a Home.Directory are not new, and stay learners.
	Cancel bool
	// Epoch is the number that the new configuration must get, or 0 for any. With it, the edit is rejected if
	// another one comes first.
	Epoch uint64
}

// EditError says why an edit is rejected. Nothing has changed.
type EditError struct{ Came, Expected string }

func (e *EditError) Error() string { return fmt.Sprintf("%s: expected %s", e.Came, e.Expected) }

// Named are the processes whose roles the edit sets.
func (e Edit) Named() []process.ID { return ids.Union(e.Add, e.Learn, e.Remove, e.Assist) }

// Apply returns the configuration that the edit makes of c. The error is an *EditError.
func (e Edit) Apply(c Configuration) (Configuration, error) {
	if err := e.check(c); err != nil {
		return Configuration{}, err
	}
	disks, err := e.applyToDisks(c)
	if err != nil {
		return Configuration{}, err
	}
	if e.Cancel { // The newcomers of the waiting change leave, unless this edit gives them a role.
		e.Remove = ids.Union(e.Remove, ids.Without(c.Strangers(), e.Named()))
	}
	if e.callsOff(c) {
		c = c.calledOff()
	}
	next := c.Successor()
	next.Disks = disks
	goal := e.applyToRoles(c, &next)
	next.Homes = nil
	for _, p := range next.Processes() {
		h := c.Home(p)
		if address, given := e.Addresses[p]; given {
			h.Address, h.Default = address, false
		}
		if label, given := e.Labels[p]; given {
			h.Label, next.labelled = label, true
		} else if e.ends(p, h.Label.Wish) {
			h.Label.Wish = NoWish
		}
		if h != (Home{Process: p}) {
			next.Homes = append(next.Homes, h)
		}
	}
	if e.Leader != 0 {
		next.Leader = Run{Process: e.Leader}
	}
	next.Limits = Agreed{
		cmp.Or(e.Limits.Window, c.Limits.Window), cmp.Or(e.Limits.ClientIdle, c.Limits.ClientIdle),
		cmp.Or(e.Limits.Clients, c.Limits.Clients),
	}
	switch {
	case len(goal) == 0:
		return Configuration{}, &EditError{"no member would be left", "one: add another in the same change"}
	case e.Leader != 0 && !slices.Contains(goal, e.Leader):
		return Configuration{}, &EditError{
			fmt.Sprintf("%v is to lead", e.Leader), fmt.Sprintf("one of the members %v", goal),
		}
	}
	return next, nil
}

// applyToRoles sets the roles of the configuration that follows c, and returns the future members. No edit
// changes Members itself. The leader moves them to Target in a later step, once the joiners have caught up.
func (e Edit) applyToRoles(c Configuration, next *Configuration) (goal []process.ID) {
	// The edit builds on the change that waits, if there is one.
	goal = ids.Without(ids.Union(c.Goal(), e.Add), e.Learn, e.Remove)
	next.Target = goal
	if slices.Equal(goal, c.Members) {
		next.Target = nil
	}

	// An added process catches up as a learner, unless it is a member. A member is among the learners only
	// while its demotion waits, and to add it calls that off.
	voters := ids.Without(c.Members, e.Learn)
	joiners := ids.Without(e.Add, voters)
	confirmed := ids.Those(e.Add, ids.In(voters))
	learners := ids.Union(c.Learners, e.Learn, joiners)
	next.Learners = ids.Without(learners, e.Remove, confirmed)

	// An auxiliary keeps no history, so it has nothing to catch up on.
	next.Auxiliaries = ids.Without(ids.Union(c.Auxiliaries, e.Assist), e.Remove)

	// A removed member votes until the later step drops it. Any other process begins to leave at once.
	dismissed := ids.Without(e.Remove, c.Members, c.Retired)
	next.Leaving = ids.Union(c.Leaving, dismissed)
	return goal
}

// Successor is the same configuration with the next number, and without From and Origin.
func (c Configuration) Successor() Configuration {
	c.Epoch, c.From, c.origin = c.Epoch+1, 0, Origin{}
	return c
}

func (e Edit) check(c Configuration) error {
	known, gone := c.Processes(), ids.Union(c.Leaving, c.Retired)
	switch {
	case len(c.Members) == 0:
		return &EditError{"this process knows no members yet", "a change at a process that was added"}
	case e.Epoch != 0 && e.Epoch != c.Epoch+1:
		return &EditError{fmt.Sprintf("the cluster is at epoch %d", c.Epoch), fmt.Sprint("epoch ", e.Epoch-1)}
	case slices.Max(known) > MaxID:
		return &EditError{fmt.Sprintf("the cluster has %v", slices.Max(known)), idRange()}
	case e.Limits.Window > MaxWindow:
		return &EditError{fmt.Sprintf("a window of %d", e.Limits.Window), fmt.Sprintf("1 to %d", MaxWindow)}
	case e.Limits.Clients < 0:
		return &EditError{fmt.Sprintf("%d clients", e.Limits.Clients), "at least 1"}
	}
	for _, p := range e.Named() {
		roles := 0
		for _, list := range [][]process.ID{e.Add, e.Learn, e.Remove, e.Assist} {
			if slices.Contains(list, p) {
				roles++
			}
		}
		switch removed := slices.Contains(e.Remove, p); {
		case p == 0 || p > MaxID:
			return &EditError{fmt.Sprintf("process %d", p), idRange()}
		case roles > 1:
			return &EditError{fmt.Sprintf("%v has two roles at once", p), "one of add, learn and remove"}
		case removed && !slices.Contains(known, p) && !slices.Contains(gone, p):
			return &EditError{
				fmt.Sprintf("%v is to be removed, and is unknown", p), fmt.Sprint("one of ", known),
			}
		case !removed && slices.Contains(gone, p):
			return &EditError{
				fmt.Sprintf("%v was removed, and its promises may be lost", p),
				fmt.Sprintf("a number that was never used, such as %d", slices.Max(ids.Union(known, gone))+1),
			}
		case slices.Contains(e.Assist, p):
			if slices.Contains(ids.Without(known, c.Auxiliaries), p) {
				return &EditError{fmt.Sprintf("%v keeps a history, and is no auxiliary", p), "a new process"}
			}
		case !removed && slices.Contains(c.Auxiliaries, p):
			return &EditError{fmt.Sprintf("%v is an auxiliary, and has no history", p), "a new process"}
		}
	}
	return nil
}

func idRange() string { return fmt.Sprintf("numbers from 1 to %d", MaxID) }

package tob

import (
	"fmt"
	"slices"
	"strings"

	"paxon/process"
	"paxon/register"
)

const (
	// MaxID is the highest number of a process. A heartbeat has one entry for each number in use or below.
	MaxID = 999
	// MaxWindow is the largest Window that an Edit may set.
	MaxWindow = 1024
)

// Configuration has the processes of a cluster and their shared limits, from one instance on. The broadcast
// itself decides configurations (docs/members.md). All lists are in ascending order, and must not be changed.
type Configuration struct {
	// Epoch counts the configurations. The cluster begins with 0.
	Epoch uint64
	// From is the first instance of the configuration. It holds until the From of the next one.
	From register.Instance

	// Members hold the copies of the registers, and may lead.
	Members []process.ID
	// Learners deliver and broadcast, and count for no quorum. A member in this list stays as a learner
	// when Target drops it.
	Learners []process.ID
	// Auxiliaries hold copies only while a member fails. They keep no history: see Acceptors.
	Auxiliaries []process.ID
	// Target is the next Members, nil if they stay. The leader makes it so once its learners have caught up.
	// With auxiliaries, a failed member becomes such a learner.
	Target []process.ID
	// Leaving are removed, but may hold the only trace of a decision. They must keep running.
	Leaving []process.ID
	// Retired have left. Their numbers are never used again.
	Retired []process.ID

	// Disks are the shared disks of a variant with Summer, also the removed ones. Disk 1 is the first.
	Disks []process.SharedDisk

	// Lives has the processes that count in another incarnation than their first: see Life.
	Lives []Run
	// Homes has an entry for each of Processes, unless its host has neither addresses nor directories.
	Homes []Home
	// Leader is preferred to all other members, for as long as it runs as this incarnation.
	Leader Run
	// Limits are in force from the instance From on.
	Limits Agreed

	// edit identifies the call of Edit that has made the configuration. It is zero for a step of the leader.
	edit editID
}

// Home is where a process lives. Only hosts give the texts a meaning.
type Home struct {
	Process process.ID
	Address string
	// Default says that the address comes from a list of founders. A host prefers its own list to it.
	Default bool
	// Directory names the stable storage. It is empty until a leader has met the process.
	Directory string
}

// Run is one incarnation of a process. The zero Run is none.
type Run struct {
	Process     process.ID
	Incarnation process.Incarnation
}

// Agreed are those Limits that must be the same at all processes.
type Agreed struct {
	Window, ClientIdle uint64
	Clients            int
}

// Agreed returns the limits that must be the same at all processes.
func (l Limits) Agreed() Agreed { return Agreed{l.Window, l.ClientIdle, l.Clients} }

// Processes are all that take part in the configuration.
func (c Configuration) Processes() []process.ID {
	return union(c.Members, c.Learners, c.Auxiliaries, c.Leaving)
}

// Acceptors hold the copies of the registers: the members, and the first auxiliaries. These are fewer than
// the members. So the members alone are a majority, and every majority has a member.
func (c Configuration) Acceptors() []process.ID {
	if len(c.Auxiliaries) == 0 {
		return c.Members
	}
	return union(c.Members, c.Auxiliaries[:min(len(c.Auxiliaries), max(len(c.Members)-1, 0))])
}

// Goal is the members once no step is left: Target, or else Members.
func (c Configuration) Goal() []process.ID {
	if c.Target != nil {
		return c.Target
	}
	return c.Members
}

// MayLead reports whether a process may begin the instances of the configuration. Alone is Editing.Alone.
func (c Configuration) MayLead(p process.ID, alone bool) bool {
	return slices.Contains(c.Members, p) || alone && slices.Contains(c.Target, p)
}

// Home returns the entry of a process in Homes. It is empty if there is none.
func (c Configuration) Home(p process.ID) Home {
	if i := slices.IndexFunc(c.Homes, func(h Home) bool { return h.Process == p }); i >= 0 {
		return c.Homes[i]
	}
	return Home{Process: p}
}

// unfinished reports whether the leader has a step to take.
func (c Configuration) unfinished() bool {
	return c.Target != nil || len(c.Leaving) > 0 || c.freesDisks()
}

// String shows the configuration in traces, such as "epoch 2: members=[p1 p2] learners=[p3]".
func (c Configuration) String() string {
	var text strings.Builder
	fmt.Fprintf(&text, "epoch %d: members=%v", c.Epoch, c.Members)
	for _, list := range []struct {
		name string
		ids  []process.ID
	}{
		{"learners", c.Learners},
		{"auxiliaries", c.Auxiliaries},
		{"target", c.Target},
		{"leaving", c.Leaving},
	} {
		if len(list.ids) > 0 {
			fmt.Fprintf(&text, " %s=%v", list.name, list.ids)
		}
	}
	for _, r := range c.Lives {
		fmt.Fprintf(&text, " %v=life%d", r.Process, r.Incarnation)
	}
	if slices.ContainsFunc(c.Disks, func(d process.SharedDisk) bool { return d != process.SharedDisk{} }) {
		text.WriteString(" disks=")
		for i, d := range c.Disks {
			fmt.Fprintf(&text, "%s%d:%v", strings.Repeat(",", min(i, 1)), i+1, d.State)
		}
	}
	return text.String()
}

// union returns the processes of all lists in ascending order, nil for none.
func union(lists ...[]process.ID) []process.ID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(lists...))))
}

// without returns the processes of a list that are in none of the others, nil for none.
func without(list []process.ID, others ...[]process.ID) []process.ID {
	out := slices.Concat(others...)
	return those(list, func(p process.ID) bool { return !slices.Contains(out, p) })
}

// those returns the processes of a list that meet a condition, nil for none.
func those(list []process.ID, meets func(p process.ID) bool) (some []process.ID) {
	for _, p := range list {
		if meets(p) {
			some = append(some, p)
		}
	}
	return some
}

// in is the condition of being in a list.
func in(list []process.ID) func(p process.ID) bool {
	return func(p process.ID) bool { return slices.Contains(list, p) }
}

package members

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/ids"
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
// itself decides configurations (docs/members.md). All lists are in ascending order. The parts share them,
// and never change one. Package node hands out copies.
type Configuration struct {
	// Epoch is the number of the configuration. The cluster begins with 0.
	Epoch uint64
	// From is the first instance of the configuration. It holds until the From of the next one.
	From register.Instance

	// Members hold the copies of the registers, and may lead.
	Members []process.ID
	// Learners are the non-voters: they deliver and broadcast, and count for no quorum. A member in this list
	// stays as a learner when Target drops it.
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
	// Homes has the address of each of Processes, unless its host has neither addresses nor directories.
	Homes []Home
	// Leader is preferred to all other members, for as long as it runs as this incarnation.
	Leader Run
	// Limits are in force from the instance From on.
	Limits Agreed

	origin   Origin
	labelled bool
}

// Home is the address and the directory of a process. Only hosts give the texts a meaning.
type Home struct {
	Process process.ID
	Address string
	// Default says that the address comes from a list of founders. A host prefers its own list to it.
	Default bool
	// Directory names the stable storage. It is empty until a leader has met the process.
	Directory string
	// Label is zero until an edit gives one.
	Label Label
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

// Processes are all that take part in the configuration.
func (c Configuration) Processes() []process.ID {
	return ids.Union(c.Members, c.Learners, c.Auxiliaries, c.Leaving)
}

// Acceptors hold the copies of the registers: the members, and the first auxiliaries. These are fewer than
// the members. So the members alone are a majority, and every majority has a member.
func (c Configuration) Acceptors() []process.ID {
	if len(c.Auxiliaries) == 0 {
		return c.Members
	}
	return ids.Union(c.Members, c.Auxiliaries[:min(len(c.Auxiliaries), max(len(c.Members)-1, 0))])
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

// Role names the role of a process: "member", "learner", "auxiliary", "leaving", or nothing. Becomes is its
// role once the target is reached, if that is another.
func (c Configuration) Role(p process.ID) (role, becomes string) {
	of := func(members []process.ID) string {
		switch {
		case slices.Contains(members, p):
			return "member"
		case slices.Contains(c.Learners, p):
			return "learner"
		case slices.Contains(c.Auxiliaries, p):
			return "auxiliary"
		case slices.Contains(c.Leaving, p) || slices.Contains(c.Members, p):
			return "leaving"
		}
		return ""
	}
	if role, becomes = of(c.Members), of(c.Goal()); role == becomes {
		return role, ""
	}
	return role, becomes
}

// Life is the incarnation in which a process counts for the instances of the configuration. It never falls
// from one configuration to the next.
func (c Configuration) Life(p process.ID) process.Incarnation {
	if i := slices.IndexFunc(c.Lives, func(r Run) bool { return r.Process == p }); i >= 0 {
		return c.Lives[i].Incarnation
	}
	return 1
}

// Origin identifies the request that has made a configuration. It is zero for a step of the leader.
type Origin struct {
	By     Run
	Number uint64 // Counts the requests of that incarnation.
}

// Origin returns the request that has made the configuration.
func (c Configuration) Origin() Origin { return c.origin }

// WithOrigin returns the configuration as the result of a request.
func (c Configuration) WithOrigin(o Origin) Configuration {
	c.origin = o
	return c
}

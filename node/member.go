package node

import (
	"cmp"
	"context"
	"slices"

	"paxon/node/link"
	"paxon/process"
	"paxon/tob"
)

// Member is one process of a configuration.
type Member struct {
	ID process.ID
	// Name and Meta are those of its Config, once it has announced them.
	Name, Meta string
	// Address is that of its links.
	Address string
	// Role is RoleMember, RoleLearner, RoleSpare, "auxiliary" or "leaving". Becomes is its next role, and
	// empty if it stays.
	Role, Becomes string
	// Succeeds is the voter whose place a learner takes, because it has joined under its name. That voter has
	// no Name and Meta any more.
	Succeeds process.ID
}

// Members returns the processes of the newest configuration that this process has delivered, by id. It never
// blocks. A process that joins sees earlier configurations while it catches up, and none at first.
func (n *Node) Members() []Member { return n.membersOf(*n.roster.latest.Load()) }

// AwaitMembers waits until a function accepts the Members. It calls the function at once, and after each
// change. The error is ctx's, ErrClosed or the failure of the process.
func (n *Node) AwaitMembers(ctx context.Context, accepts func([]Member) bool) error {
	return n.awaitConfiguration(ctx, func(c tob.Configuration) bool { return accepts(n.membersOf(c)) })
}

func (n *Node) membersOf(c tob.Configuration) (all []Member) {
	links := n.host.Links.Stats()
	for _, p := range c.Processes() {
		m := Member{ID: p, Address: n.addressNow(c, p, links), Succeeds: c.Succeeds(p)}
		if label := c.Home(p).Label; !succeeded(c, p) {
			m.Name, m.Meta = label.Name, label.Meta
		}
		if m.Role, m.Becomes = c.Role(p); m.Succeeds != 0 || c.Waits(p, tob.WishMember) {
			m.Becomes = RoleMember
		} else if c.Waits(p, tob.WishSpare) {
			m.Role = RoleSpare
		}
		all = append(all, m)
	}
	return all
}

// succeeded reports whether another process has taken the name of one, or is about to.
func succeeded(c tob.Configuration, p process.ID) bool {
	return slices.ContainsFunc(c.Named(c.Home(p).Label.Name), func(q process.ID) bool {
		return c.Succeeds(q) == p || slices.Contains(c.Leaving, p)
	})
}

// inherits reports whether a learner is the machine of a voter, with another disk. It may have the address of
// that voter, also while a removal of the voter waits.
func inherits(c tob.Configuration, p, voter process.ID) bool {
	return c.Succeeds(p) == voter || !slices.Contains(c.Members, p) && slices.Contains(c.Members, voter) &&
		slices.Contains(c.Named(c.Home(p).Label.Name), voter)
}

// addressNow returns where a process has answered, or else where it is dialled first.
func (n *Node) addressNow(c tob.Configuration, p process.ID, links link.Stats) string {
	if p == n.id {
		return n.config.own(c.Home(p).Address)
	}
	return cmp.Or(links.Peers[p].Answered, n.address(c, p))
}

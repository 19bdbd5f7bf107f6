package node

import (
	"cmp"
	"context"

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
	links := n.links.Stats()
	for _, p := range c.Processes() {
		label := c.Home(p).Label
		m := Member{ID: p, Name: label.Name, Meta: label.Meta, Address: n.addressNow(c, p, links)}
		if m.Role, m.Becomes = c.Role(p); c.Waits(p, tob.WishSpare) {
			m.Role = RoleSpare
		} else if c.Waits(p, tob.WishMember) {
			m.Becomes = RoleMember
		}
		all = append(all, m)
	}
	return all
}

// addressNow returns where a process has answered, or else where it is dialled first.
func (n *Node) addressNow(c tob.Configuration, p process.ID, links link.Stats) string {
	if p == n.id {
		return n.config.own(c.Home(p).Address)
	}
	return cmp.Or(links.Peers[p].Answered, n.address(c, p))
}

package node

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"

	"github.com/sirupsen/logrus"

	"paxon/internal/wait"
	"paxon/node/internal/founding"
	"paxon/node/link"
	"paxon/process"
	"paxon/tob"
)

// roster makes the links follow the configurations.
type roster struct {
	configurations *tob.Configurations   // It belongs to the event loop, as the maps do.
	book           map[process.ID]string // The address of each peer of the links.
	sought         map[process.ID]string // The address of each new auxiliary that an edit waits for.

	latest atomic.Pointer[tob.Configuration]
	// changed fires when latest has a new number.
	changed wait.Event
	// told is the highest configuration number that a greeting has told of.
	told atomic.Uint64
}

// joined stands for the founders in the directory of a process with Join.
const joined = "processes that it has joined"

// founders returns the processes that the cluster began with, as text for the directory.
func (c Config) founders() string {
	if c.Join {
		return joined
	}
	return founding.Names(c.ids())
}

func (n *Node) newRoster() {
	var founders []tob.Home
	for _, id := range n.config.ids() {
		if !n.config.Join {
			founders = append(founders, tob.Home{Process: id, Address: n.config.Peers[id]})
		}
	}
	r := &n.roster
	r.configurations = tob.Founding(n.id, founders, n.options.Limits)
	r.book = n.config.corrected()
	r.sought = map[process.ID]string{}
	r.latest.Store(new(r.configurations.Latest()))
	r.configurations.Subscribe(n.configured)
}

// configured connects the links to the processes of a new configuration. It runs on the event loop.
func (n *Node) configured() {
	r := &n.roster
	c := r.configurations.Latest()
	n.loop.SetLimits(n.options.Limits.With(r.configurations.Current().Limits))
	if c.Epoch > 0 {
		// The history beyond a checkpoint may not survive a crash. A process that fell back to an earlier
		// configuration would need a quorum of the earlier members, and would refuse the later ones.
		n.inbox.Post(func() { n.loop.parts.TOB().CheckpointSoon() })
	}
	n.host.Guard.SetVoters(c.Members)
	before := r.latest.Swap(&c)
	if before.Epoch == c.Epoch {
		return
	}
	defer r.changed.Fire()
	n.shunImpostors(&c)
	for _, p := range c.Processes() {
		// While this process catches up, the configuration may have an address that is long out of date.
		if r.book[p] == "" || c.Epoch >= r.told.Load() {
			n.reach(p, n.address(c, p))
		}
	}
	for _, p := range c.Learners {
		for _, old := range c.Named(c.Home(p).Label.Name) {
			if inherits(c, p, old) && n.address(c, old) == n.address(c, p) {
				n.host.Links.StopDialing(old) // Its successor would answer.
			}
		}
	}
	for _, p := range c.Retired {
		n.retire(p, c.Processes(), n.config.Peers, n.roster.book)
	}
	fields := logrus.Fields{"epoch": c.Epoch, "from": uint64(c.From), "window": c.Limits.Window}
	for name, ids := range map[string][]process.ID{
		"members": c.Members, "learners": c.Learners, "auxiliaries": c.Auxiliaries, "target": c.Target,
		"leaving": c.Leaving,
	} {
		if len(ids) > 0 {
			fields[name] = fmt.Sprint(ids)
		}
	}
	n.log.WithFields(fields).Info("configuration")
}

// reach makes a process a peer of the links. It runs on the event loop.
func (n *Node) reach(p process.ID, address string) {
	address = cmp.Or(n.config.Addresses[p], address)
	n.roster.book[p] = address
	n.loop.Network.Add(p)
	n.host.Links.Add(p, address)
}

// peers returns the other processes that this one should be connected to. It runs on the event loop.
func (n *Node) peers() []process.ID {
	all := n.roster.configurations.All()
	if len(n.roster.configurations.Latest().Members) == 0 {
		all = n.loop.Network.All() // It waits to be added.
	}
	return slices.DeleteFunc(slices.Clone(all), func(p process.ID) bool { return p == n.id })
}

// directoryOf returns the name of the directory that a process was first seen with, empty if it never was.
func (n *Node) directoryOf(p process.ID) string {
	if p == n.id {
		return n.host.Storage.Directory()
	}
	first, _ := n.host.Storage.Seen(p)
	return first
}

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

// awaitConfiguration waits until the newest configuration is a wanted one. The error is ctx's or that of a
// stopped process.
func (n *Node) awaitConfiguration(ctx context.Context, wanted func(tob.Configuration) bool) error {
	return n.host.Until(ctx, &n.roster.changed, func() bool { return wanted(*n.roster.latest.Load()) })
}

package node

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// An impostor is a process on another directory than the configuration names. It may have forgotten votes.
//
// A greeting refuses an impostor, but a connection may be older than the configuration. So each configuration
// is also compared with the processes that were met before. That happens at its delivery, before any quorum
// of its instances is counted here. The configuration that makes a newcomer a member names its directory,
// because the leader has heard the newcomer. So all votes of such a member come from one directory.
//
// The charter names the directories of the founders. The configuration that adds an auxiliary names its
// directory too: see findAuxiliary.

// checkHome returns why a process is refused if a configuration names another directory of it.
func (n *Node) checkHome(c *tob.Configuration, p process.ID, directory string) error {
	if directory == "" {
		return nil
	}
	return n.host.Guard.Compare(p, directory, c.Home(p).Directory)
}

// shunImpostors ends all exchange with the impostors of a configuration. If this process is one, it stops. It
// runs on the event loop.
func (n *Node) shunImpostors(c *tob.Configuration) {
	network := n.loop.Network
	for _, p := range c.Processes() {
		err := n.checkHome(c, p, n.directoryOf(p))
		if err == nil || network.Ignores(p) {
			continue
		}
		network.Ignore(p)
		if p == n.id { // Peers of earlier builds would go on counting its votes.
			n.host.Guard.Lost(err)
			return
		}
		n.log.WithError(err).WithField("peer", p.String()).Error(
			"a peer was met on another directory than the configuration names, so its votes do not count: " +
				"before it returns on the right one, stop this process and remove peers.json and starts.json")
		n.inbox.Post(n.host.Links.Recheck) // The next greeting tells the peer.
	}
}

// admitLater is how both kinds treat a stranger: a process that is none of their peers. They accept it if it
// knows a later configuration. So a newcomer or a process that was away catches up, even if all that it knows
// were replaced. Welcome makes it a peer, on the event loop. The command is the one that changes the members.
func (r *running) admitLater(
	p process.ID, address string, later bool, command string, welcome func(p process.ID, address string),
) error {
	if !later || p > MaxID || checkAddress("", address) != nil {
		return fmt.Errorf("%v is not among the peers of %v: a new process waits until \"%s add\" or "+
			"\"replace\" names it; if it is not new, check its number and the addresses; never change "+
			"members by editing peers", p, r.id, command)
	}
	ctx, cancel := context.WithTimeout(r.host.Stopped, startTime)
	defer cancel()
	return r.host.Do(ctx, func() { welcome(p, address) })
}

// startTime is how long a greeting waits for the event loop, which begins once the log is read. After that
// the peer tries again.
const startTime = 4 * time.Second

// retire ends the dialling of a retired process, unless its file may still found a cluster. It runs on the
// event loop.
func (r *running) retire(p process.ID, staying []process.ID, peers, book map[process.ID]string) {
	if peers[p] == "" || slices.ContainsFunc(staying, func(q process.ID) bool { return book[q] == book[p] }) {
		r.host.Links.StopDialing(p)
	} else {
		r.host.Links.DialSeldom(p)
	}
}

// MembersError is why two processes refuse each other: their lists of peers differ.
type MembersError struct {
	// Process is the process that has found it out, and Peer the other one.
	Process, Peer process.ID
	// Members are the peers that Process lists, and Came those that Peer lists.
	Members, Came string
}

func (e *MembersError) Error() string {
	return fmt.Sprintf("node: %v is in a cluster of %s, %v in one of %s: the members that a cluster began "+
		"with do not change: set peers back to the founders where it was edited, and keep all directories "+
		"of members; only a process that was never a member takes \"join: true\" and an empty directory",
		e.Process, e.Members, e.Peer, e.Came)
}

// foundersRule refuses a peer with other founders. A process that has joined knows none.
func foundersRule(self process.ID, founders string) greeting.Rule {
	return greeting.Rule{
		Tell: func(_ process.ID, i *link.Introduction) { i.Members = founders },
		Judge: func(p process.ID, i link.Introduction) error {
			if founders != "" && i.Members != "" && i.Members != founders {
				return &MembersError{Process: self, Peer: p, Members: founders, Came: i.Members}
			}
			return nil
		},
	}
}

// replaceOrLeave returns the advice for a process of total order broadcast that has lost its directory.
func (c Config) replaceOrLeave(variant seasons.Variant) func(process.ID) string {
	return func(p process.ID) string {
		if variant.Fixed != "" {
			return "leave it down: the members do not change here, and the others go on without it"
		}
		return replaceBy(c.membersCommand(), p)
	}
}

func replaceBy(command string, p process.ID) string {
	return fmt.Sprintf("replace it by a process with another id: %s replace %d ID=HOST:PORT", command, p)
}

package node

import (
	"paxon/process"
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

// checkHome returns a *strangerError if a configuration names another directory of a process.
func (n *Node) checkHome(c *tob.Configuration, p process.ID, directory string) error {
	named := c.Home(p).Directory
	if named == "" || directory == "" || named == directory {
		return nil
	}
	return &strangerError{process: p, came: directory, expected: named, do: restore(n.otherwise(p))}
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
			lost := &LostDirectoryError{Directory: n.storage.Directory(), Err: err}
			n.inbox.Post(func() { n.fail(lost) })
			return
		}
		n.log.WithError(err).WithField("peer", p.String()).Error(
			"a peer was met on another directory than the configuration names, so its votes do not count: " +
				"before it returns on the right one, stop this process and remove peers.json and starts.json")
		n.inbox.Post(n.links.Recheck) // The next greeting tells the peer.
	}
}

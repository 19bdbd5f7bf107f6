package node

import (
	"cmp"
	"fmt"
	"maps"
	"net"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// The links try every address that they know of a peer (package link). This file chooses the first one.

// address returns where a process is dialled first. Config.Peers counts until an edit gives an address.
func (n *Node) address(c tob.Configuration, p process.ID) string {
	home, listed := c.Home(p), n.config.Peers[p]
	if home.Default {
		return cmp.Or(n.config.Addresses[p], listed, home.Address)
	}
	return cmp.Or(n.config.Addresses[p], home.Address, listed)
}

// corrected returns a copy of Peers, with the corrections of Addresses.
func (c Config) corrected() map[process.ID]string {
	peers := maps.Clone(c.Peers)
	for p, listed := range peers {
		peers[p] = cmp.Or(c.Addresses[p], listed)
	}
	return peers
}

// own returns the address of this process in its configuration. If that only tells where to listen, the
// announced one counts.
func (c Config) own(announced string) string {
	listed := cmp.Or(c.Addresses[c.Process], c.Peers[c.Process])
	name, port, err := net.SplitHostPort(listed)
	if err == nil && (port == "0" || name == "" || net.ParseIP(name).IsUnspecified()) {
		return cmp.Or(announced, listed)
	}
	return listed
}

// checkCorrections returns the first mistake in Addresses as a *ConfigError, or nil.
func (c Config) checkCorrections() error {
	for _, p := range slices.Sorted(maps.Keys(c.Addresses)) {
		switch {
		case p == 0 || p > MaxID:
			return &ConfigError{
				Key: "addresses", Came: fmt.Sprintf("process %d", p),
				Expected: fmt.Sprintf("ids from 1 to %d", MaxID),
			}
		case p == c.Process && c.Listen == "" && c.Addresses[p] != c.Peers[p]:
			return &ConfigError{
				Key: fmt.Sprintf("addresses: %d", p), Came: c.Addresses[p],
				Expected: fmt.Sprintf("the address of this process in peers, %s, where it listens: correct "+
					"that one too, or set listen", c.Peers[p]),
			}
		}
		if err := checkDialled(fmt.Sprintf("addresses: %d", p), c.Addresses[p]); err != nil {
			return err
		}
	}
	return nil
}

package node

import (
	"fmt"

	"paxon/node/link"
	"paxon/process"
)

// KeysError is why two processes refuse each other: their public keys of processes differ.
type KeysError struct {
	// Process is the process that has found it out, and Peer the other one.
	Process, Peer process.ID
	// Keys is the secure.PublicKeys.Fingerprint of Process, and Came that of Peer.
	Keys, Came string
}

func (e *KeysError) Error() string {
	return fmt.Sprintf("node: the public keys of processes have the fingerprint %s at %v, and %.32q at %v: "+
		"give all processes the same file as \"keys: public\"", e.Keys, e.Process, e.Came, e.Peer)
}

// compareKeys makes the links refuse a peer with other public keys of processes.
func (n *Node) compareKeys(c *link.Config) {
	introduce, judge, own := c.Introduce, c.Judge, n.signer.Keys().Fingerprint()
	c.Introduce = func(to process.ID) link.Introduction {
		i := introduce(to)
		i.Keys = own
		return i
	}
	c.Judge = func(p process.ID, i link.Introduction) error {
		if i.Keys != own {
			return &KeysError{Process: n.id, Peer: p, Keys: own, Came: i.Keys}
		}
		return judge(p, i)
	}
}

package node

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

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

// distrust prepares the links for peers that lie. They refuse a peer with other public keys of processes.
// The members are fixed, so no greeting admits a stranger or removes this process.
func (n *Node) distrust(c *link.Config) {
	c.Wary = true
	introduce, judge, own := c.Introduce, c.Judge, fingerprint(n.signer)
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

// accusations has the peers that say that this process has lost its directory, and the reason of each. It is
// safe for concurrent use.
type accusations struct {
	mu sync.Mutex
	by map[process.ID]error
}

// accused notes that a peer says that this process has lost its directory. The process stops once more
// peers have said so than may lie.
func (r *running) accused(by process.ID, reason error) {
	a := &r.accusations
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.by == nil {
		a.by = map[process.ID]error{}
	}
	_, repeated := a.by[by]
	if a.by[by] = reason; len(a.by) <= r.liars {
		if !repeated {
			r.log.WithError(reason).WithField("peer", by.String()).Warn(
				"a peer says that this process has lost its directory: it goes on, because the peer may lie")
		}
		return
	}
	if r.liars > 0 {
		var all []error
		for _, p := range slices.Sorted(maps.Keys(a.by)) {
			all = append(all, a.by[p])
		}
		reason = errors.Join(all...)
	}
	r.inbox.post(func() { r.fail(&LostDirectoryError{Directory: r.storage.Directory(), Err: reason}) })
}

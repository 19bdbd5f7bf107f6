package node

import (
	"cmp"

	"paxon/internal/deep"
	"paxon/node/internal/loop"
	"paxon/register"
	"paxon/tob"
)

// The methods of this file are for layers with parts of their own (seasons.Variant.Own), such as package
// machine.

// Post runs a function on the event loop, where it may call the parts. It must not block. Post returns false
// if the process has stopped. The caller bounds the number of its posts.
func (n *Node) Post(call func()) bool { return n.inbox.Submit(loop.Call(call)) }

// Peek calls see on this goroutine, between two iterations of the event loop. It returns false instead if the
// loop has work, another caller is in the way, or the process has stopped. See may query the parts. It must
// not block, call the Node, or make a part send, store or set a timer.
func (n *Node) Peek(see func()) (called bool) { return n.inbox.Peek(see) }

// Batches returns delivered batches from an instance on: about 1 MiB of them, or none if the history lacks
// the instance. They belong to the caller. The error is an *UnreadableError for that instance, ErrClosed or
// the failure of the process.
func (n *Node) Batches(from register.Instance) ([]register.Value, error) {
	n.host.Reading.RLock()
	defer n.host.Reading.RUnlock()
	if err := n.Err(); err != nil {
		return nil, err
	}
	batches, err := n.host.Storage.History.ReadOwn(from, readBytes)
	if first, _ := n.Bounds(); from < first {
		return nil, nil
	}
	return batches, n.unreadable(from, err)
}

// CopyBatches is Batches for a reader with a fixed buffer, however long a batch is. It is the Copy of
// storage.History. The error is that of Cursor.Next.
func (n *Node) CopyBatches(
	parts [][]byte, p []byte, from register.Instance, offset int,
) (_ [][]byte, rest int, err error) {
	n.host.Reading.RLock()
	defer n.host.Reading.RUnlock()
	if err := cmp.Or(n.Err(), n.checkLearner()); err != nil {
		return parts, 0, err
	}
	all, rest, err := n.host.Storage.History.Copy(parts, p, from, offset)
	if first, _ := n.Bounds(); from < first {
		return parts, 0, &TruncatedError{From: tob.Position{Instance: from}, First: first}
	}
	if len(all) == len(parts) && err == nil {
		return all, rest, n.CheckReachable(tob.Position{Instance: from})
	}
	return all, rest, n.unreadable(from, err)
}

// Config returns the configuration that the process was opened with.
func (n *Node) Config() Config { return deep.Copy(n.config) }

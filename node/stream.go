package node

import (
	"context"
	"net"

	"paxon/node/link"
	"paxon/process"
)

// Dial makes a stream to a peer, whose Config.Stream serves it. A stream is a connection of its own, so its
// bytes never queue before a heartbeat. A peer serves 4 streams of this process at a time.
//
// The context bounds only the call. The caller must close the connection. It is also closed when the process
// stops. The error is a *link.RefusedError if the peer refuses the stream.
func (n *Node) Dial(ctx context.Context, to process.ID) (net.Conn, error) { return n.dial(ctx, to) }

// Dial is Node.Dial.
func (r *Registers) Dial(ctx context.Context, to process.ID) (net.Conn, error) {
	return r.dial(ctx, to)
}

func (r *running) dial(ctx context.Context, to process.ID) (net.Conn, error) {
	if err := r.Err(); err != nil {
		return nil, err
	}
	return r.links.Dial(ctx, to)
}

// PeerLinks returns the state of the link to each peer, and a channel that is closed when the next
// connection to a peer is made.
func (r *running) PeerLinks() (peers map[process.ID]link.PeerStats, connected <-chan struct{}) {
	connected = r.connects.Watch()
	return r.links.Stats().Peers, connected
}

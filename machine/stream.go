package machine

import (
	"bufio"
	"net"
	"time"

	"paxon/machine/image"
	"paxon/process"
)

// serve takes a stream of a peer. Its first byte tells a fetch of an image from a stream of the program.
func (h *host) serve(from process.ID, conn net.Conn) {
	if other := h.config.Node.Stream; other != nil {
		in := bufio.NewReader(conn)
		_ = conn.SetReadDeadline(time.Now().Add(h.config.Silence)) // It fails only if Peek does.
		first, err := in.Peek(1)
		if err != nil || conn.SetReadDeadline(time.Time{}) != nil {
			return
		}
		if conn = (peeked{conn, in}); first[0] != image.FetchTag {
			other(from, conn)
			return
		}
	}
	select {
	case <-h.opened:
		if err := h.images.Serve(conn); err != nil && h.Err() == nil {
			h.node.Log().WithField("peer", from.String()).WithError(err).Warn("sending a snapshot has failed")
		}
	default:
	}
}

// peeked is a connection whose first bytes are in a buffer.
type peeked struct {
	net.Conn
	in *bufio.Reader
}

// Read implements net.Conn.
func (p peeked) Read(b []byte) (int, error) { return p.in.Read(b) }

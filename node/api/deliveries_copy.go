package api

import (
	"encoding/base64"
	"errors"
	"fmt"

	"paxon/internal/envelope"
	"paxon/node"
	"paxon/tob"
)

// copier writes the history as deliveries. It holds two buffers and no batch, however long a message is.
type copier struct {
	node    *node.Node
	from    tob.Position // Deliveries before it are skipped.
	msgpack bool         // Otherwise the form is NDJSON.
	names   envelope.Names
	out     outlet

	restores tob.Restores // From and at count as the history does.

	in    buffer
	at    tob.Position // Of the next message.
	part  []byte       // The unread bytes that in has of the current batch.
	end   int          // The offset in the batch at which they end.
	rest  int          // How many bytes of the batch follow them.
	whole [][]byte     // The next batches, as far as in has them.
	parts [][]byte     // The memory of whole.
}

// batch writes the deliveries of the next instance. It returns false if that is not delivered yet.
func (c *copier) batch() (found bool, err error) {
	if len(c.whole) > 0 {
		c.part, c.whole = c.whole[0], c.whole[1:]
	} else if found, err = c.load(0); !found {
		return false, err
	}
	for {
		if err := c.need(envelope.FrameHeadBytes); err != nil {
			return false, err
		}
		head, n := envelope.ParseFrameHead(c.part)
		if n == 0 { // The batch has ended, or has no messages.
			c.at = tob.Position{Instance: c.at.Instance + 1}
			return true, nil
		}
		c.part = c.part[n:]
		if err := c.frame(head); err != nil {
			return false, err
		}
	}
}

// load fills the buffer with the current batch from an offset on, and with the batches behind it.
func (c *copier) load(offset int) (found bool, err error) {
	p := c.in.widest()
	if most := min(len(p), wideBytes) / lineBytes; cap(c.parts) != most {
		c.parts = make([][]byte, 0, most)
	}
	parts, rest, err := c.node.CopyBatches(c.parts, p, c.at.Instance, offset)
	if _, below := errors.AsType[*node.TruncatedError](err); below {
		if c.from.Less(c.at) {
			c.from = c.at
		}
		if c.from, err = c.node.Locate(c.from); err != nil {
			return false, err
		}
		c.at.Instance = c.from.Instance
		return c.load(offset)
	}
	if len(parts) == 0 {
		return false, err
	}
	c.restores = c.node.Restores()
	c.part, c.whole, c.end, c.rest = parts[0], parts[1:], offset+len(parts[0]), rest
	return true, nil
}

// rests writes all that is collected, and gives up the wide buffers. No batch may be loaded.
func (c *copier) rests() error {
	c.unload()
	return c.out.drain()
}

// unload gives up the wide buffer of the history, and the batches that were read ahead.
func (c *copier) unload() {
	if c.in.wide != nil {
		clear(c.parts[:cap(c.parts)]) // They point into the wide buffer.
	}
	c.part, c.whole = nil, nil
	c.in.shrink()
}

// need makes part hold so many bytes, or all that the batch has left.
func (c *copier) need(n int) error {
	if len(c.part) >= n || c.rest == 0 {
		return nil
	}
	return c.reload(c.end - len(c.part))
}

func (c *copier) reload(offset int) error {
	if found, err := c.load(offset); found || err != nil {
		return err
	}
	return c.damaged()
}

func (c *copier) damaged() error {
	return fmt.Errorf("api: the history has no whole message at %v: read at another process", c.at)
}

// frame writes the messages that follow a head.
func (c *copier) frame(head envelope.FrameHead) error {
	for i := range head.Count {
		size, err := c.size()
		switch {
		case err != nil:
		case c.at.Less(c.from):
			err = c.skip(size)
		default:
			err = c.message(c.names.Of(head.Client), head.First+i, size)
		}
		if err != nil {
			return err
		}
		c.at.Offset++
	}
	if !head.Signed {
		return nil
	}
	size, err := c.size()
	if err != nil {
		return err
	}
	return c.skip(size)
}

// size reads the head of a binary.
func (c *copier) size() (int, error) {
	if err := c.need(envelope.BinaryHeadBytes); err != nil {
		return 0, err
	}
	size, n := envelope.ParseBinaryHead(c.part)
	if c.part = c.part[n:]; n == 0 || size > len(c.part)+c.rest {
		return 0, c.damaged()
	}
	return size, nil
}

func (c *copier) skip(size int) error {
	if size > len(c.part) {
		return c.reload(c.end - len(c.part) + size)
	}
	c.part = c.part[size:]
	return nil
}

// message writes a delivery, whose payload comes next.
func (c *copier) message(client string, sequence uint64, size int) error {
	const group = 3 // Base64 pads a piece that is no multiple of it.
	out := &c.out
	if err := out.room(); err != nil {
		return err
	}
	shown := tob.Position{Instance: c.restores.Shown(c.at.Instance), Offset: c.at.Offset}
	if c.msgpack {
		out.bytes = envelope.AppendDelivery(out.bytes, shown, client, sequence, size)
	} else {
		out.bytes = envelope.AppendLineHead(out.bytes, shown, client, sequence)
	}
	for size > 0 {
		if err := c.need(min(size, group)); err != nil {
			return err
		}
		if err := out.room(); err != nil {
			return err
		}
		n, free := min(size, len(c.part)), cap(out.bytes)-len(out.bytes)-len(envelope.LineEnd)
		switch {
		case c.msgpack && n >= wideBytes:
			if err := out.pass(c.part[:n]); err != nil {
				return err
			}
		case c.msgpack:
			n = min(n, free)
			out.bytes = append(out.bytes, c.part[:n]...)
		default:
			if n = min(n, free/4*group); n < size {
				n -= n % group
			}
			out.bytes = base64.StdEncoding.AppendEncode(out.bytes, c.part[:n])
		}
		c.part, size = c.part[n:], size-n
	}
	if !c.msgpack {
		out.bytes = append(out.bytes, envelope.LineEnd...)
	}
	return nil
}

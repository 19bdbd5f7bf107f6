package grant

import (
	"math"
	"slices"

	"paxon/process"
	"paxon/register"
	"paxon/seasons/slots"
)

// headKey is the key of the heads. No Forget reaches it.
const headKey = math.MaxUint64

// onDisks is Regions on plain shared disks. The permission of a disk is the highest round in any head.
type onDisks struct {
	process.Disks[register.Copy]
	self  process.ID
	heads []head // By disk.
}

// head is what this process keeps under headKey on a disk. Its block has the round as Read, and the top as
// the number of Written.
type head struct {
	known   bool // The heads of earlier incarnations are merged into it.
	round   register.Round
	top     slots.Top
	durable uint64  // The highest top whose write has completed.
	calls   []*call // In flight at the disk, in the order of their requests.
}

// call is a Revoke or a Store in flight. It has one request at the disk.
type call struct {
	disks   *onDisks
	region  int
	key     uint64
	block   register.Copy // Of a Revoke it has only the round, as Written.
	revoked func(holder register.Round, top uint64)
	stored  func(holder register.Round)

	next func() // The step after the request, nil if it is the last one.
	stop func() // Cancels the request.
}

func (d *onDisks) Revoke(
	region int, key uint64, k register.Round, done func(holder register.Round, top uint64),
) (cancel func()) {
	c := &call{disks: d, region: region, key: key, block: register.Copy{Written: k}, revoked: done}
	if d.heads[region].known {
		c.revoke()
	} else {
		c.readHeads(c.revoke)
	}
	return c.cancel
}

func (d *onDisks) Store(
	region int, key uint64, block register.Copy, done func(holder register.Round),
) (cancel func()) {
	c, h := &call{disks: d, region: region, key: key, block: block, stored: done}, &d.heads[region]
	if h.top.Cover(key); h.durable < key || block.Written.Less(h.round) {
		c.writeHead(c.store)
	} else {
		c.store()
	}
	return c.cancel
}

func (c *call) revoke() {
	h := &c.disks.heads[c.region]
	h.round = h.round.Max(c.block.Written)
	h.top.Cover(c.key) // That saves the Store a write.
	c.writeHead(c.look)
}

func (c *call) store() {
	if own := c.disks.heads[c.region].round; c.block.Written.Less(own) {
		c.stored(own) // The block could replace an own one of that round.
		return
	}
	c.wait(c.look, c.disks.Write(c.region, c.key, c.block, c.resume))
}

func (c *call) look() { c.readHeads(nil) }

func (c *call) writeHead(next func()) {
	h := &c.disks.heads[c.region]
	block := register.Copy{Read: h.round, Written: register.Round{Number: h.top.Key}}
	c.wait(next, c.disks.Write(c.region, headKey, block, func() {
		h.durable = block.Written.Number
		c.resume()
	}))
}

func (c *call) readHeads(next func()) {
	c.wait(next, c.disks.Read(c.region, headKey, func(heads []process.Block[register.Copy]) {
		var holder register.Round
		var top uint64
		h := &c.disks.heads[c.region]
		for _, b := range heads {
			holder, top = holder.Max(b.Block.Read), max(top, b.Block.Written.Number)
			if b.Owner == c.disks.self && !h.known {
				h.round, h.top.Key = b.Block.Read, b.Block.Written.Number
			}
		}
		h.known = true
		switch c.leave(); {
		case c.next != nil:
			c.next()
		case c.stored != nil:
			c.stored(holder)
		default:
			c.revoked(holder, top)
		}
	}))
}

// wait notes the request of a call. The list lets a search see the call: it cannot look into closures.
func (c *call) wait(next, stop func()) {
	h := &c.disks.heads[c.region]
	c.next, c.stop, h.calls = next, stop, append(h.calls, c)
}

func (c *call) resume() {
	c.leave()
	c.next()
}

func (c *call) leave() {
	h := &c.disks.heads[c.region]
	h.calls = slices.DeleteFunc(h.calls, func(o *call) bool { return o == c })
}

func (c *call) cancel() {
	if c.leave(); c.stop != nil {
		c.stop()
	}
}

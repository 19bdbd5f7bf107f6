// Package lab1 is a copy of a register, in memory.
package lab1

import (
	"paxon/process"
	"paxon/register"
	"paxon/teach/labs/kit"
)

// Copy is the copy of one register at one process.
type Copy struct {
	register.Copy // It has the fields Read, Written and Value.

	net kit.Net
}

// New makes a copy that has seen no round.
func New(net kit.Net) *Copy { return &Copy{net: net} }

// OnRead answers a READ of round k.
func (c *Copy) OnRead(from process.ID, k register.Round) {
	if k.Less(c.highest()) {
		c.net.NackRead(from, k, c.highest())
		return
	}
	c.Read = k
	c.net.AckRead(from, k, c.Written, c.Value)
}

// OnWrite answers a WRITE of the value v in round k.
func (c *Copy) OnWrite(from process.ID, k register.Round, v register.Value) {
	if k.Less(c.highest()) {
		c.net.NackWrite(from, k, c.highest())
		return
	}
	c.Written, c.Value = k, v
	c.net.AckWrite(from, k)
}

// highest is the highest round that the copy has acknowledged.
func (c *Copy) highest() register.Round {
	if c.Read.Less(c.Written) {
		return c.Written
	}
	return c.Read
}

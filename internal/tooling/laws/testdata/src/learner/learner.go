package learner

import (
	_ "paxon/inside" // want "a part sees only the protocol packages and the kit"
	links "paxon/retransmit"
)

const limit = 3

var promised int // want "global variable promised"

var _ any = (*part)(nil)

var _ = func() int { return limit }() // want "global variable _"

func init() {} // want "init: a part begins in its constructor"

type part struct{ field int }

func (part) init(err error) {
	var local = links.New // want "retransmit.New belongs to Paxon's finished parts"
	local()
	links.NewTicket()
	_ = err.Error()
}

package redis

// room bounds the answer that a client is building (KR4). Each string of an answer asks fits first, so no
// command can build an answer that is much longer than Limits.Answer.
type room struct {
	spare    int  // Bytes that the answer may have beyond Limits.Answer. Only EXEC has some.
	exceeded bool // A string was left out. An error must take the place of the answer.
	refused  bool // The reason is that other clients hold the memory.
	sure     int  // Up to this length the answers need no loan, because that of the request covers them.
	work     int  // See needs.
}

// shortAnswer is how many bytes the answer to a command of a transaction may always have. The error in its
// place would be no shorter.
const shortAnswer = 64

// fits reports whether the answer has room for n more bytes. After one false the answer is lost.
func (c *client) fits(n int) bool {
	if len(c.out)-c.begun+n-c.room.spare > c.server.config.Limits.Answer {
		c.room.exceeded = true
	}
	const framing = 32
	if end := len(c.out) + n; n > 0 && end+framing > cap(c.out) && end > c.room.sure && !c.room.exceeded {
		c.room.refused = !c.widen(end + framing)
		c.room.exceeded = c.room.refused
	}
	return !c.room.exceeded
}

// widen gives the answers a buffer of at least so many bytes. It may wait for the memory.
func (c *client) widen(least int) bool {
	size := max(least, min(2*cap(c.out), c.server.memory.values.most), cap(c.out)+cap(c.out)/8)
	for _, usual := range [...]int{shortBuffer, ownAnswer, longBuffer} {
		if least <= usual {
			size = usual
			break
		}
	}
	switch covered := c.values.held() + ownAnswer; {
	case c.values.try(size - ownAnswer):
	case least <= covered:
		size = covered
	case c.borrow(&c.values, size-ownAnswer) != nil:
		return false
	}
	c.moveOut(size)
	return true
}

func (c *client) moveOut(size int) {
	before := c.out
	c.out = append(c.server.buffers.get(size), before...)
	c.server.buffers.put(before)
}

// keepRoom gives the next answer within that of EXEC the room that is left, and at least shortAnswer.
func (c *client) keepRoom() {
	sure := len(c.out) + shortAnswer
	c.room = room{spare: max(0, sure-c.begun-c.server.config.Limits.Answer), sure: sure}
}

// errNoRoom is the error in the place of an answer that is too long. It must not make a client repeat a
// change that has taken effect (KR3).
func (c *call) errNoRoom(inTransaction bool) error {
	limit := c.server.config.Limits.Answer
	writes := c.command != nil && c.command.write
	switch {
	case c.room.refused && (inTransaction || writes):
		return errBusyAfter
	case c.room.refused:
		return errBusy
	case inTransaction:
		return errLeftOut("the transaction", limit)
	case writes:
		return errLeftOut("the command", limit)
	default:
		return errAnswer(limit)
	}
}

package redis

// room bounds the answer that a client is building (KR4). Each string of an answer asks fits first, so no
// command can build an answer that is much longer than Limits.Answer.
type room struct {
	spare    int  // Bytes that the answer may have beyond Limits.Answer. Only EXEC has some.
	exceeded bool // A string was left out. An error must take the place of the answer.
}

// shortAnswer is how many bytes the answer to a command of a transaction may always have. The error in its
// place would be no shorter.
const shortAnswer = 64

// fits reports whether the answer has room for n more bytes. After one false the answer is lost.
func (c *client) fits(n int) bool {
	if len(c.out)-c.begun+n-c.room.spare > c.server.config.Limits.Answer {
		c.room.exceeded = true
	}
	return !c.room.exceeded
}

// keepRoom gives the next answer within that of EXEC the room that is left, and at least shortAnswer.
func (c *client) keepRoom() {
	c.room = room{spare: max(0, len(c.out)-c.begun+shortAnswer-c.server.config.Limits.Answer)}
}

// errNoRoom is the error in the place of an answer that is too long. It must not make a client repeat a
// change that has taken effect (KR3).
func (c *call) errNoRoom(inTransaction bool) error {
	limit := c.server.config.Limits.Answer
	switch {
	case inTransaction:
		return errLeftOut("the transaction", limit)
	case c.command != nil && c.command.write:
		return errLeftOut("the command", limit)
	default:
		return errAnswer(limit)
	}
}

package retransmittest

import (
	"time"

	"paxon/conformance"
)

// pause is time for a message and its acknowledgement, and for some more attempts.
const pause = 100 * time.Millisecond

// repeats are scripts in which several messages have one content. They find links that tell messages apart by
// their contents.
func repeats(a conformance.Assumptions) []script {
	all := []script{
		{"all send one content to all, twice", sameToAll},
		{"the first of two equal messages is rejected", func(c *cluster) { rejectOneOfTwo(c, 0) }},
		{"the second of two equal messages is rejected", func(c *cluster) { rejectOneOfTwo(c, 1) }},
		{"the first of two equal messages is cancelled", func(c *cluster) { cancelOneOfTwo(c, 0) }},
		{"the second of two equal messages is cancelled", func(c *cluster) { cancelOneOfTwo(c, 1) }},
		{"a message equals a cancelled one", sameAfterCancel},
	}
	if a.Loss {
		all = append(all, script{"the acknowledgements of two equal messages are lost", sameWithoutAcks})
	}
	if a.Crashes != 0 && a.Recovers {
		all = append(all, script{"a message equals one of the incarnation before", sameAfterRestart})
	}
	return all
}

// same is the content of all messages of these scripts.
const same = "m1"

func sameToAll(c *cluster) {
	for range 2 {
		for _, p := range c.world.All() {
			for _, q := range c.world.All() {
				c.ssendAs(same, p, q)
			}
		}
		c.world.Until(c.world.Now() + pause)
	}
}

func sendTwo(c *cluster) {
	c.ssendAs(same, 1, 2)
	c.ssendAs(same, 1, 2)
}

// rejectOneOfTwo rejects one arrival, counted from 0. The acknowledgement of the other message does not count
// for that one.
func rejectOneOfTwo(c *cluster, number int) {
	arrival := -1
	c.rejects = func() bool {
		arrival++
		return arrival == number
	}
	sendTwo(c)
	c.world.Until(c.world.Now() + pause)
}

// cancelOneOfTwo cancels a message, counted from 0. The other one arrives only if it is sent again.
func cancelOneOfTwo(c *cluster, number int) {
	c.rejectFor(pause)
	sendTwo(c)
	c.cancel(1, number)
}

func sameAfterCancel(c *cluster) {
	c.rejectFor(pause)
	c.ssendAs(same, 1, 2)
	c.cancel(1, 0)
	c.ssendAs(same, 1, 2)
}

func sameWithoutAcks(c *cluster) {
	c.world.Cut(2, 1, true)
	sendTwo(c)
	c.world.Until(c.world.Now() + pause)
	c.world.Cut(2, 1, false)
}

// sameAfterRestart repeats both the content and the number of a message.
func sameAfterRestart(c *cluster) {
	c.ssendAs(same, 1, 2)
	c.world.Until(c.world.Now() + pause)
	c.world.Crash(1)
	c.world.Start(1)
	c.ssendAs(same, 1, 2)
}

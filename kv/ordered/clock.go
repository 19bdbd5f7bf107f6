package ordered

import (
	"context"
	"time"

	"paxon/machine"
)

const (
	// timedVersion is the version of the machine from which all replicas can read a command with a deadline.
	timedVersion = 1
	// readingTime is how long a reading of the clock is used. A new one takes a turn of the event loop.
	readingTime = 100 * time.Millisecond
)

// clock is a reading of the agreed time, from which deadlines count on by the monotonic clock.
type clock struct {
	agreed time.Time
	at     time.Time // The local time of the reading. It is zero if a new one is needed.
	timed  bool      // The cluster has reached timedVersion.
}

// read takes a new reading, unless the last one is recent.
func (c *clock) read(status func(context.Context) (machine.Status, error)) {
	if time.Since(c.at) < readingTime {
		return
	}
	s, _ := status(context.Background()) // It fails only if the replica stops.
	// The agreed time moves only with commands, and the next one will move it to Clock. If it is ahead of the
	// clocks, a deadline that counts from Clock would refuse every command.
	*c = clock{agreed: s.Clock, at: time.Now(), timed: s.Version >= timedVersion}
	if s.Time.After(s.Clock) {
		c.agreed = s.Time
	}
}

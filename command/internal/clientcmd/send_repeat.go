package clientcmd

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/internal/lookup"
	"paxon/register"
	"paxon/tob"
)

// With --client, an earlier run may have used the sequences of the next lines, for these or for other lines.
// The process refuses a line whose sequence is taken, but a stream would deliver the lines behind it. So no
// line is streamed before the deliveries have shown that its sequence is unused. If they cannot be read, as
// behind a proxy or after a truncation, the lines go alone until the position of one shows that it is new.
// They also do if others have sent much since the earlier run.
//
// The process cannot compare a line whose message it has truncated. Only the user knows whether the earlier
// run has sent the same line, so the command ends with a status of its own.

const (
	// usedBefore is printed for a line that the process cannot compare with the message under its sequence.
	usedBefore = "sequence used before"
	// statusUncompared is the exit status after such a line. To send the lines again changes nothing.
	statusUncompared = 3
	// mostForeign is how many bytes of other messages skipRepeated reads in a row. Beyond that, a line that
	// goes alone is cheaper. Each message counts deliveryBytes more than its payload.
	mostForeign, deliveryBytes = 4 << 20, 64
)

// repetition is what a sender knows about the sequences of an earlier run.
type repetition struct {
	possible   bool // The next sequence may be one of them.
	blind      bool // The process keeps no history, so it shows no deliveries and compares no line.
	unreadable bool // The deliveries have failed for this batch, or are too many.
	fresh      bool // A line was delivered at or above present. That is no proof if the process was behind.

	marked  bool              // The sender has asked for present.
	present register.Instance // The next instance before the remaining lines were sent, 0 if not known.
	moved   bool              // The sender has looked for a process with a history.

	uncompared int // How often usedBefore was printed.
}

// unsure reports whether the next lines must not be streamed.
func (r repetition) unsure() bool { return r.possible && !r.blind && !r.fresh }

// skipRepeated compares the next lines with the deliveries behind the last printed position. It prints the
// positions of those that an earlier run has delivered, and returns their number. If the deliveries cannot be
// read, the sender stays unsure.
func (s *sender) skipRepeated(ctx context.Context, lines [][]byte, w io.Writer) (skipped int, err error) {
	var answers []client.Answer
	var taken error
	foreign := 0
	failed := within(ctx, s.timeout, s.processes[s.at], func(ctx context.Context, c *client.Client) error {
		for d, err := range c.Deliveries(ctx, s.last, false) {
			if err != nil {
				return err
			}
			if foreign > mostForeign {
				return catchUp(ctx, c) // Then the position of a line proves that it is new.
			}
			if d.Client != s.name || d.Sequence < s.sequence {
				foreign += len(d.Payload) + deliveryBytes
				continue
			}
			foreign = 0
			if !bytes.Equal(d.Payload, lines[len(answers)]) {
				taken = &client.NotDeliveredError{Client: s.name, Sequence: d.Sequence, Status: tob.Taken}
				return nil
			}
			answers = append(answers, client.Answer{Status: tob.Delivered, Position: d.Position})
			if len(answers) == len(lines) {
				return nil
			}
		}
		s.repetition.possible = false
		return nil
	})
	far := foreign > mostForeign && s.repetition.possible
	s.repetition.unreadable = failed != nil || far
	s.repetition.marked = s.repetition.marked && !far
	s.repetition.blind = refusedAs(failed, "not a learner")
	if err := s.print(answers, w); err != nil {
		return 0, err
	}
	return len(answers), taken
}

// catchUp waits until a process has all that was acknowledged, by a read that ends and has no messages.
func catchUp(ctx context.Context, c *client.Client) error {
	for _, err := range c.Deliveries(ctx, tob.Position{Instance: math.MaxInt64}, false) {
		if err != nil {
			return err
		}
	}
	return nil
}

// markPresent asks for the next instance, once the sender must tell the earlier run's lines by their
// positions. A new client tells it, and costs nothing.
func (s *sender) markPresent(ctx context.Context) {
	r := &s.repetition
	if r.marked || !r.unreadable && r.uncompared == 0 {
		return
	}
	r.marked = true
	ctx, cancel := lookup.WithTimeout(ctx, s.timeout)
	defer cancel()
	if unused, err := s.gateway().NewClient(ctx); err == nil {
		r.present = unused.Born
	}
}

// learnFrom takes the position of a line that has gone alone.
func (s *sender) learnFrom(at tob.Position) {
	if r := &s.repetition; r.present != 0 && at.Instance >= r.present {
		r.fresh = true
	}
}

// lacksHistory reports whether the process that has answered last says that it keeps no history.
func (s *sender) lacksHistory(ctx context.Context) bool {
	if s.sign != nil {
		return false
	}
	own := askAll(ctx, s.processes[s.at:s.at+1], s.timeout, (*client.Client).Status)[0]
	return own.value.NoHistory
}

// moveToHistory leaves a process without a history for one that can compare lines, and reports whether it
// has. It tries that once.
func (s *sender) moveToHistory(ctx context.Context) bool {
	if s.repetition.moved || len(s.processes) == 1 {
		return false
	}
	s.repetition.moved = true
	if !s.lacksHistory(ctx) {
		return false
	}
	for at, other := range askAll(ctx, s.processes, s.timeout, (*client.Client).Status) {
		if other.err == nil && !other.value.NoHistory && other.value.Ready {
			s.at = at
			return true
		}
	}
	return false
}

// forgotten returns what to print for a line whose sequence is delivered at a position that is not known.
func (s *sender) forgotten() string {
	if !s.repetition.possible {
		return deliveredBefore
	}
	s.repetition.uncompared++
	return usedBefore
}

// verdict is the error of the command, whose lines have ended with err. It fails if one may be lost.
func (s *sender) verdict(err error) error {
	if err != nil {
		return Advise(err)
	}
	if s.repetition.uncompared == 0 {
		return nil
	}
	err = fmt.Errorf("client %v has used %d of these sequences before, and the process does not have "+
		"those messages to compare: each line marked %q is delivered if the earlier run has sent the "+
		"same one; otherwise send it again without --client", s.name, s.repetition.uncompared, usedBefore)
	return &cli.StatusError{Err: err, Status: statusUncompared}
}

package clientcmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"paxon/client"
	"paxon/internal/lookup"
	"paxon/register"
	"paxon/tob"
)

// With --client, an earlier run may have used the sequences of the next lines, for these or for other lines.
// The process refuses a line whose sequence is taken, but a stream would deliver the lines behind it. So no
// line is streamed before the deliveries have shown that its sequence is unused. If they cannot be read, as
// behind a proxy or after a truncation, the lines go alone until the position of one shows that it is new.
//
// The process cannot compare a line whose message it has truncated. Such a line fails the command, unless the
// earlier run has also delivered a later line of this input under the same sequence. The run then counts as a
// retry. A process can compare each client's last message until it restarts, so a true retry has such a line.

// usedBefore is printed for a line that the process cannot compare with the message under its sequence.
const usedBefore = "sequence used before"

// repetition is what a sender knows about the sequences of an earlier run.
type repetition struct {
	possible   bool // The next sequence may be one of them.
	blind      bool // The process keeps no history, so it shows no deliveries and compares no line.
	unreadable bool // The deliveries have failed for this batch.
	fresh      bool // A line was delivered at or above present. That is no proof if the process was behind.

	marked  bool              // The sender has asked for present.
	present register.Instance // The next instance before the remaining lines were sent, 0 if not known.
	moved   bool              // The sender has looked for a process with a history.

	uncompared int // How often usedBefore was printed, and no line of the earlier run has matched since.
	retried    int // How often it was printed before such a line.
}

// unsure reports whether the next lines must not be streamed.
func (r repetition) unsure() bool { return r.possible && !r.blind && !r.fresh }

// skipRepeated compares the next lines with the deliveries behind the last printed position. It prints the
// positions of those that an earlier run has delivered, and returns their number. If the deliveries cannot be
// read, the sender stays unsure.
func (s *sender) skipRepeated(ctx context.Context, lines [][]byte, w io.Writer) (skipped int, err error) {
	var answers []client.Answer
	var taken error
	failed := within(ctx, s.timeout, s.processes[s.at], func(ctx context.Context, c *client.Client) error {
		for d, err := range c.Deliveries(ctx, s.last, false) {
			if err != nil {
				return err
			}
			if d.Client != s.name || d.Sequence < s.sequence {
				continue
			}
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
	s.repetition.unreadable = failed != nil
	s.repetition.blind = refusedAs(failed, "not a learner")
	if err := s.print(answers, w); err != nil {
		return 0, err
	}
	return len(answers), taken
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
func (s *sender) learnFrom(ctx context.Context, at tob.Position) {
	r := &s.repetition
	if r.present == 0 {
		return
	}
	if at.Instance >= r.present {
		r.fresh = true
	} else if r.uncompared > 0 && !s.lacksHistory(ctx) {
		r.retried += r.uncompared
		r.uncompared = 0
	}
}

// lacksHistory reports whether the process that has answered last says that it keeps no history. It then
// gives the position of a client's last message for any payload.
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

// saysDelivered reports whether a refusal calls its message delivered. A process does that for each used
// sequence until it is upgraded to a build that compares payloads.
func saysDelivered(err error) bool {
	refused, ok := errors.AsType[*client.RefusedError](err)
	return ok && refused.Outcome == tob.Delivered.String()
}

// verdict is the error of the command, whose lines have ended with err. It fails if one may be lost.
func (s *sender) verdict(err error) error {
	if err != nil {
		return Advise(err)
	}
	r := s.repetition
	if r.uncompared > 0 {
		return fmt.Errorf("client %v has used %d of these sequences before, and the process does not have "+
			"those messages to compare: each line marked %q is delivered if the earlier run has sent the "+
			"same one; otherwise send it again without --client", s.name, r.retried+r.uncompared, usedBefore)
	}
	if r.retried > 0 {
		s.note("the process can no longer compare the %d lines marked %q: this run counts as a retry, "+
			"because an earlier one has sent the same line behind them", r.retried, usedBefore)
	}
	return nil
}

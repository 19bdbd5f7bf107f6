package clientcmd

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"paxon/client"
	"paxon/tob"
)

// With --client, an earlier run may have used the sequences of the next lines, for these or for other lines.
// The process refuses a line whose sequence is taken, but a stream would deliver the lines behind it. So no
// line is streamed before the deliveries have shown that its sequence is unused.

// usedBefore is printed for a line that the process cannot compare with the message under its sequence.
const usedBefore = "sequence used before"

// repetition is what a sender knows about the sequences of an earlier run.
type repetition struct {
	possible   bool // The next sequence may be one of them.
	blind      bool // The process keeps no history, so it shows no deliveries and compares no line.
	uncompared int  // How often usedBefore was printed.
}

// unsure reports whether the next lines must not be streamed.
func (r repetition) unsure() bool { return r.possible && !r.blind }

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
	s.repetition.blind = refusedAs(failed, "not a learner")
	if err := s.print(answers, w); err != nil {
		return 0, err
	}
	return len(answers), taken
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
	if err != nil || s.repetition.uncompared == 0 {
		return Advise(err)
	}
	return fmt.Errorf("client %v has used %d of these sequences before, and the process no longer has those "+
		"messages to compare: each line marked %q is delivered if the earlier run has sent the same one; "+
		"otherwise send it again without --client", s.name, s.repetition.uncompared, usedBefore)
}

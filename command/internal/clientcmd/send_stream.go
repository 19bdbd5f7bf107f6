package clientcmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"paxon/client"
	"paxon/internal/lookup"
	"paxon/tob"
)

// fewestStreamed is the number of lines from which a stream is worth its new connection.
const fewestStreamed = 3

// deliveredBefore is printed in place of a position that is not known any more.
const deliveredBefore = "delivered before"

// batch broadcasts lines that have arrived together, and prints their positions. Whatever goes wrong with a
// stream, the rest of the batch goes through send, which tries again and explains errors.
func (s *sender) batch(ctx context.Context, lines [][]byte, w io.Writer) error {
	s.repetition.unreadable = false // Each batch tries once.
	for streaming := s.sign == nil; len(lines) > 0; {
		n := s.streamable(lines)
		needsClient := !s.named || s.wasQuiet() // Only send asks for one.
		needsSign := s.repetition.unsure() && s.repetition.unreadable
		if !streaming || n < fewestStreamed || needsClient || needsSign {
			if err := s.send(ctx, lines[0], w); err != nil {
				return err
			}
			lines = lines[1:]
			continue
		}
		if s.repetition.unsure() {
			skipped, err := s.skipRepeated(ctx, lines, w)
			if err != nil {
				return err
			}
			lines = lines[skipped:]
			continue
		}
		retried := s.doubt()
		answers, expired := s.stream(ctx, lines[:n])
		if err := s.print(answers, w); err != nil {
			return err
		}
		renewed := expired && !retried && s.dropExpired(ctx)
		streaming = len(answers) == n || renewed
		lines = lines[len(answers):]
	}
	return nil
}

// streamable is how many of the first lines are no longer than one that the process has delivered. A longer
// one goes alone. If it were too large, the lines behind it would wait at the process, and be delivered in
// place of others that a user later sends under their sequences.
func (s *sender) streamable(lines [][]byte) int {
	longest, known := s.longest[s.at]
	if !known {
		return 0
	}
	if i := slices.IndexFunc(lines, func(l []byte) bool { return len(l) > longest }); i >= 0 {
		return i
	}
	return len(lines)
}

// stream broadcasts lines in one request. It returns the answers up to the first line that is not known to be
// delivered, and whether that line has expired.
func (s *sender) stream(ctx context.Context, lines [][]byte) (answers []client.Answer, expired bool) {
	c, first := s.processes[s.at], s.sequence
	limited, cancel := context.WithCancel(ctx)
	defer cancel()
	limited, silence := lookup.AfterFunc(limited, s.timeout, cancel)
	defer silence.Stop()
	stream, err := c.ShortStream(limited, s.name)
	if err != nil {
		return nil, false // Nothing is sent, and send meets the same error.
	}
	var sending sync.WaitGroup
	defer sending.Wait()
	defer stream.Close()
	sending.Go(func() {
		for i, line := range lines {
			if stream.Send(first+uint64(i), line) != nil {
				return // The answers end with the same error.
			}
			silence.Reset(s.timeout) // No answer comes before the last line, however slow the link is.
		}
		_ = stream.CloseSend() // Likewise.
	})
	for err == nil && len(answers) < len(lines) {
		answers, err = stream.ReceiveBatch(answers)
		silence.Reset(s.timeout)
	}
	if err == nil || len(answers) > 0 || client.MayBeDelivered(err) {
		s.doubted = max(s.doubted, first+uint64(len(lines))-1)
	}
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		s.note("%s: nothing within %v", c.BaseURL(), s.timeout)
		s.at = (s.at + 1) % len(s.processes)
	}
	for i, a := range answers {
		if i == len(lines) || a.Sequence != first+uint64(i) ||
			a.Status != tob.Delivered && a.Status != tob.Forgotten {
			return answers[:i], a.Status == tob.Expired
		}
	}
	return answers, false
}

// print prints the answers to the next messages.
func (s *sender) print(answers []client.Answer, w io.Writer) error {
	out := bufio.NewWriter(w)
	for _, a := range answers {
		text := a.Position.String()
		if a.Status == tob.Delivered {
			s.last = a.Position
		} else {
			text = s.forgotten()
		}
		_, _ = fmt.Fprintln(out, text) // Flush returns the same error.
		s.advance()
	}
	return out.Flush()
}

// recall returns the position of the next message, which a stream has delivered without an answer. A process
// remembers only the last position of a client, so recall looks among the deliveries. It looks again for a
// message that the stream has delivered since.
func (s *sender) recall(ctx context.Context) string {
	at, found := s.recalled[s.sequence]
	if !found && s.sequence > s.lostTo {
		if err := s.readPositions(ctx); err != nil && !errors.Is(err, context.Canceled) {
			s.note("some lines are delivered, and their positions cannot be read: %v", err)
		}
		at, found = s.recalled[s.sequence]
	}
	if !found {
		s.lostTo = s.doubted
		return deliveredBefore
	}
	s.last = at
	return at.String()
}

// readPositions reads the positions of the messages in doubt that are delivered by now.
func (s *sender) readPositions(ctx context.Context) error {
	s.recalled = map[uint64]tob.Position{}
	from := tob.Position{Instance: max(s.last.Instance, s.name.Born)}
	return within(ctx, s.timeout, s.processes[s.at], func(ctx context.Context, c *client.Client) error {
		for d, err := range c.Deliveries(ctx, from, false) {
			if err != nil {
				return err
			}
			if d.Client == s.name && d.Sequence >= s.sequence && d.Sequence <= s.doubted {
				s.recalled[d.Sequence] = d.Position
			}
		}
		return nil
	})
}

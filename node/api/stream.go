package api

import (
	"cmp"
	"context"
	"errors"
	"io"
	"mime"
	"net/http"
	"slices"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"paxon/internal/budget"
	"paxon/internal/envelope"
	"paxon/node"
	"paxon/tob"
)

// maxUnanswered bounds what one stream has yet to answer: messages without an outcome, plus runs of outcomes.
const maxUnanswered = 1 << 16

// Outcomes wait in memory while the client does not read. A stream holds freeAnswers runs of them, and more
// only within streamBytes or heldBytes. Each takes answerBytes, with the slack of its slice.
const freeAnswers, answerBytes = 64, 80

var errHeld = refusal(http.StatusServiceUnavailable, "busy", "the answers wait for the end of the body, "+
	"and have no more room: send the unanswered messages in shorter streams, or with %s: header", waitsHeader)

// stream is a request with many messages, and an answer for each.
//
// A proxy that is built on net/http drops a part of the body when the answer begins, and passes the rest on.
// The parts of two messages then look like one. Nothing in a request shows whether it has passed such a
// proxy. So the answer begins at once only if the client has promised to wait for it: see waitsHeader. Every
// other stream is held: its answer begins when no more of its body is taken.
type stream struct {
	node    *node.Node
	client  tob.Client
	bodies  *budget.Budget
	spare   *budget.Budget // For wide buffers, and what else makes a stream fast.
	pace    *budget.Pace
	latency prometheus.Observer
	held    bool

	count uint64 // How many messages were read. It belongs to the reader.

	mu      sync.Mutex
	changed sync.Cond
	pending int // How many messages were read and have no outcome.
	answers []answered
	writing int          // How many runs of answers are being written.
	kept    budget.Share // For both, beyond freeAnswers.
	gap     error        // Why the process has given up messages, nil if it has not.
	end     error        // Why reading has ended: io.EOF at the end of the body. Nil before.
	stopped bool         // No more is written.
}

// answered is the outcome of count messages, from a sequence on. See tob.Outcome.After.
type answered struct {
	sequence uint64
	count    int
	outcome  tob.Outcome
}

// continues reports whether next is about the following messages, and has the outcome that a implies.
func (a answered) continues(next answered) bool {
	return next.sequence == a.sequence+uint64(a.count) && next.outcome == a.outcome.After(a.count)
}

func (h *handler) stream(w http.ResponseWriter, r *http.Request) {
	client, err := clientOf(r)
	if err == nil {
		err = checkMsgpack(r)
	}
	if err == nil { // A process that takes no broadcasts refuses an empty list too.
		_, err = h.node.SubmitAll(r.Context(), nil, nil)
	}
	control := http.NewResponseController(w)
	if err == nil {
		if duplex := control.EnableFullDuplex(); duplex != nil {
			err = malformed("the server cannot answer while it reads a stream (%w): %s", duplex, unwrapAdvice)
		}
	}
	if err != nil {
		refuse(w, r, err)
		return
	}
	s := &stream{
		node: h.node, client: client, bodies: h.bodies, spare: h.streams, pace: paceOf(r),
		latency: h.meter.stream, kept: h.streams.Share(maxUnanswered * answerBytes),
		held: r.Header.Get(waitsHeader) != "header",
	}
	// Package net/http closes the body if the header of the answer precedes an expected "100 Continue". And a
	// read of such a body holds the header back while it waits. So both go out before the first read.
	headerFirst := !s.held && r.Header.Get("Expect") != ""
	if headerFirst {
		w.WriteHeader(http.StatusContinue)
	}
	if s.held {
		s.kept = h.held.Share(0) // It never waits for room, so it need not reserve any.
	}
	s.kept.Pace = s.pace
	defer s.kept.Release()
	s.changed.L = &s.mu
	ctx, cancel := context.WithCancel(r.Context())
	context.AfterFunc(ctx, s.stop)
	var helpers sync.WaitGroup
	read := func() { s.read(node.Abandonable(ctx), r.Body) }
	helpers.Go(func() { s.watch(ctx) })

	w.Header().Set("Content-Type", msgpackType)
	// The body of this full-duplex request may not be read to its end. The server of Go 1.26 would then panic
	// on the next request of the connection: golang/go#68560.
	w.Header().Set("Connection", "close")
	w.Header().Set(bufferingHeader, "no")
	if !headerFirst {
		helpers.Go(read)
	}
	if s.held {
		s.awaitBody()
	}
	w.WriteHeader(http.StatusOK)
	whole := control.Flush() == nil
	if headerFirst {
		helpers.Go(read)
	}
	whole = whole && s.write(w, control.Flush)
	gone := r.Context().Err() != nil && !s.pace.Closed() // A read that has failed ends the context too.
	// No more can be answered, so reading ends.
	cancel()
	_ = control.SetReadDeadline(time.Now()) // It fails only without a connection, where no read blocks.
	helpers.Wait()
	if !whole && errors.Is(s.end, errStalled) {
		whole = s.writeEnd(w, control.Flush)
	}
	if !whole && !gone {
		breakOff(w, r)
	}
}

func checkMsgpack(r *http.Request) error {
	kind := r.Header.Get("Content-Type")
	if media, _, err := mime.ParseMediaType(kind); err != nil || media != msgpackType {
		return refusal(http.StatusUnsupportedMediaType, "malformed", "Content-Type %.80q: expected %s",
			kind, msgpackType)
	}
	return nil
}

// watch stops the stream when the process stops.
func (s *stream) watch(ctx context.Context) {
	select {
	case <-s.node.Done():
		s.stop()
	case <-ctx.Done():
	}
}

// awaitBody waits until no more of the body is taken.
func (s *stream) awaitBody() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.end == nil && !s.stopped {
		s.changed.Wait()
	}
}

// unanswered is what maxUnanswered bounds. The caller holds the lock, as for full.
func (s *stream) unanswered() int { return s.pending + len(s.answers) }

func (s *stream) full() bool { return s.unanswered() >= maxUnanswered || !s.keeps() }

// await waits until more messages may be read, and returns how many. That is 0 if reading must end.
func (s *stream) await() (room int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.full() && !s.stopped {
		if s.held && s.pending == 0 { // Only writing could make room.
			s.end = errHeld
			s.changed.Broadcast()
			return 0
		}
		s.changed.Wait()
	}
	if s.stopped {
		return 0
	}
	return maxUnanswered - s.unanswered()
}

// keeps reports whether the unwritten answers have room. The caller holds the lock.
func (s *stream) keeps() bool {
	runs := min(len(s.answers)+s.writing, maxUnanswered)
	if runs <= freeAnswers {
		return true
	}
	if s.held {
		// After a failure, the budget closes the holders that do not read their answers.
		return s.kept.Borrow(runs * answerBytes)
	}
	return s.kept.TryGrow(runs * answerBytes)
}

// finish ends reading. After the end of the body all messages are still answered. After any other error the
// stream is broken off.
func (s *stream) finish(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.end = err; err != io.EOF && s.pace.Closed() { //nolint:errorlint // As below.
		s.end = errStalled
	}
	s.stopped = s.stopped || err != io.EOF //nolint:errorlint // In the middle of a message it is wrapped.
	s.changed.Broadcast()
}

// answer takes the outcome of some messages. It runs on the event loop of the process.
func (s *stream) answer(a answered) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if a.outcome.Status == tob.Full {
		if s.gap == nil {
			s.gap, s.stopped = errGap(a.sequence), true
			s.changed.Broadcast()
		}
		return
	}
	s.pending -= a.count
	if last := len(s.answers) - 1; last >= 0 && s.answers[last].continues(a) {
		s.answers[last].count += a.count
	} else {
		s.answers = append(s.answers, a)
	}
	s.changed.Broadcast()
}

// stop ends the stream, because the client or the process has gone.
func (s *stream) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
	s.changed.Broadcast()
}

// spoiled reports whether the bytes of the last read may have holes, because a stop has begun the answer.
func (s *stream) spoiled() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.held && s.stopped
}

// write writes answers until all are written or the stream is stopped. It returns whether the answer is
// complete, so that the client knows how the stream has ended.
func (s *stream) write(w io.Writer, flush func() error) bool {
	var answers []answered
	out := outlet{buffer: newBuffer(s.spare, s.pace, forAnswers), to: w}
	defer out.shrink()
	for {
		if cap(answers) > freeAnswers {
			answers = nil
		}
		if answers = s.take(answers[:0]); len(answers) == 0 {
			break
		}
		for _, a := range answers {
			status := a.outcome.Status.String()
			for i := range a.count {
				if out.room() != nil {
					return false
				}
				at := a.outcome.After(i).Position
				out.bytes = envelope.AppendAnswer(out.bytes, a.sequence+uint64(i), status, at)
			}
		}
		if out.drain() != nil || flush() != nil {
			return false
		}
	}
	return s.writeEnd(w, flush)
}

// writeEnd tells the client why the stream has failed, if it has. Its result is that of write.
func (s *stream) writeEnd(w io.Writer, flush func() error) bool {
	s.mu.Lock()
	end, unanswered, given := cmp.Or(s.gap, s.end), s.unanswered(), s.gap != nil
	s.mu.Unlock()
	if end == nil || !given && !slices.Contains([]string{"malformed", "busy"}, problemOf(end).status) {
		return end == io.EOF && unanswered == 0 //nolint:errorlint // As in finish.
	}
	_, err := w.Write(envelope.AppendAnswer(nil, 0, problemOf(end).status+": "+end.Error(), tob.Position{}))
	return errors.Join(err, flush()) == nil
}

// take waits for answers, and exchanges them for an empty slice. It returns none if no more will come.
func (s *stream) take(empty []answered) (answers []answered) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.writing = 0; len(s.answers) <= freeAnswers {
		s.kept.Release()
		s.changed.Broadcast()
	}
	for len(s.answers) == 0 && !s.stopped && (s.end == nil || s.pending > 0) {
		s.changed.Wait()
	}
	answers, s.answers, s.writing = s.answers, empty, len(s.answers)
	s.changed.Broadcast()
	return answers
}

package api

import (
	"bufio"
	"context"
	"errors"
	"io"
	"mime"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

// maxUnanswered is how many messages of one stream may be without a written answer.
const maxUnanswered = 1 << 16

// timedEvery is how many messages of a stream share one sample of the latency.
const timedEvery = 64

// stream is a request that is answered while its body is still being read.
type stream struct {
	node    *node.Node
	client  tob.Client
	bodies  *budget
	control *http.ResponseController
	latency prometheus.Observer
	count   uint64 // How many messages were submitted. It belongs to the reader.

	mu          sync.Mutex
	changed     sync.Cond
	unanswered  int // How many messages were read and have no written answer.
	answers     []answered
	end         error // Why reading has ended: io.EOF at the end of the body. Nil before.
	stopped     bool  // No more is written.
	interrupted bool  // The deadline of reads has passed for good.
}

// answered is the outcome of a message.
type answered struct {
	sequence uint64
	outcome  tob.Outcome
}

func (h *handler) stream(w http.ResponseWriter, r *http.Request) {
	client, err := clientOf(r)
	if err == nil {
		err = checkMsgpack(r)
	}
	control := http.NewResponseController(w)
	if err == nil {
		if duplex := control.EnableFullDuplex(); duplex != nil {
			err = malformed("HTTP/%d.%d: expected HTTP/1.1: %w", r.ProtoMajor, r.ProtoMinor, duplex)
		}
	}
	if err != nil {
		answerError(w, err)
		return
	}
	s := &stream{node: h.node, client: client, bodies: h.bodies, control: control, latency: h.meter.stream}
	s.changed.L = &s.mu
	ctx, cancel := context.WithCancel(r.Context())
	context.AfterFunc(ctx, s.stop)
	var helpers sync.WaitGroup
	helpers.Go(func() { s.read(ctx, r.Body) })
	helpers.Go(func() { s.watch(ctx) })

	w.Header().Set("Content-Type", msgpackType)
	// The body of this full-duplex request may not be read to its end. The server of Go 1.26 would then panic
	// on the next request of the connection: golang/go#68560.
	w.Header().Set("Connection", "close")
	w.WriteHeader(http.StatusOK)
	whole := control.Flush() == nil && s.write(w, control.Flush)
	gone := r.Context().Err() != nil
	// No more can be answered, so reading ends.
	cancel()
	s.interrupt()
	helpers.Wait()
	if !whole && errors.Is(s.end, errSlow) {
		// The server ends the context of a request whose read has failed, but this client has not gone.
		whole, gone = s.writeEnd(w, control.Flush), false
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

// read submits messages until the body ends or is not valid.
func (s *stream) read(ctx context.Context, body io.Reader) {
	in := bufio.NewReaderSize(body, 64<<10)
	d := msgpack.NewDecoder(in)
	for s.begin() {
		if err := s.readOne(ctx, d, in); err != nil {
			s.finish(err)
			return
		}
	}
}

// readOne reads a message and submits it. At the end of the body the error is io.EOF.
func (s *stream) readOne(ctx context.Context, d *msgpack.Decoder, in *bufio.Reader) error {
	n, err := d.DecodeArrayLen()
	if err == io.EOF { //nolint:errorlint // As in finish.
		return err
	}
	if err != nil {
		return malformed("the body has no array where a message must begin: %w", err)
	}
	if n != 2 && n != 3 {
		return malformed("an array of %d: expected one of 2, sequence and payload, or of 3 with a signature",
			n)
	}
	sequence, err := d.DecodeUint64()
	if err != nil {
		return malformed("a message without a sequence: %w", err)
	}
	size, err := d.DecodeBytesLen()
	if err != nil || size < 0 {
		return malformed("a message without a payload: %w", err)
	}
	if size > s.node.PayloadLimit() {
		if _, err := io.CopyN(io.Discard, in, int64(size)); err != nil {
			return malformed("a payload that ends too early: %w", err)
		}
		if _, err = readSignature(d, in, n); err == nil {
			s.answer(answered{sequence, tob.Outcome{Status: tob.TooLarge}})
		}
		return err
	}
	var payload []byte
	var signature process.Signature
	if size <= atOnce {
		payload, signature, err = readShort(d, in, size, n)
	} else {
		long := s.bodies.arrive(s.setDeadline, in, size)
		defer long.release() // After submit, the limits of the process count the payload.
		payload, signature, err = readLong(ctx, d, long, n)
	}
	if err != nil {
		return err
	}
	m := tob.Broadcast{Client: s.client, Sequence: sequence, Payload: payload}
	if s.count++; s.count%timedEvery != 1 {
		return submit(ctx, s.node, m, signature, func(o tob.Outcome) { s.answer(answered{sequence, o}) })
	}
	begun := time.Now()
	return submit(ctx, s.node, m, signature, func(o tob.Outcome) {
		if o.Status == tob.Delivered {
			s.latency.Observe(time.Since(begun).Seconds())
		}
		s.answer(answered{sequence, o})
	})
}

// readSignature reads the last element of a message with so many, if that is a signature.
func readSignature(d *msgpack.Decoder, in io.Reader, elements int) (process.Signature, error) {
	if elements == 2 {
		return nil, nil
	}
	size, err := d.DecodeBytesLen()
	if err != nil || size < 0 || size > process.MaxSignature {
		return nil, malformed("a third element that is no signature: expected a binary of 64 bytes")
	}
	signature := make(process.Signature, size)
	if _, err := io.ReadFull(in, signature); err != nil {
		return nil, malformed("a signature that ends too early: %w", err)
	}
	return signature, nil
}

// atOnce is the size up to which a payload gets its memory before it has arrived, and without a share of the
// budget. A stream holds one such payload at a time.
const atOnce = 64 << 10

// readShort reads a payload and the rest of a message with so many elements.
func readShort(d *msgpack.Decoder, in io.Reader, size, elements int) ([]byte, process.Signature, error) {
	payload := make([]byte, size)
	if _, err := io.ReadFull(in, payload); err != nil {
		return nil, nil, malformed("a payload that ends too early: %w", err)
	}
	signature, err := readSignature(d, in, elements)
	return payload, signature, err
}

// readLong is readShort within the budget, and within bodyTime.
func readLong(
	ctx context.Context, d *msgpack.Decoder, a *arrival, elements int,
) ([]byte, process.Signature, error) {
	payload, err := a.payload(ctx)
	if err != nil {
		return nil, nil, err
	}
	if len(payload) < a.most {
		return nil, nil, malformed("a payload that ends too early: %w", io.ErrUnexpectedEOF)
	}
	signature, err := readSignature(d, a.in, elements)
	if err != nil && a.late() {
		err = malformed("the signature cannot be read: %w", errSlow)
	}
	if err != nil {
		return nil, nil, err
	}
	a.until(time.Time{})
	return payload, signature, nil
}

// setDeadline sets the deadline of reads, unless the stream is interrupted.
func (s *stream) setDeadline(t time.Time) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.interrupted {
		return nil
	}
	return s.control.SetReadDeadline(t)
}

// interrupt makes the current read fail, and all later ones.
func (s *stream) interrupt() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.interrupted = true
	_ = s.control.SetReadDeadline(time.Now()) // It fails only without a connection, where no read blocks.
}

// begin waits until one more message may be read. It returns false if the stream has stopped.
func (s *stream) begin() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.unanswered >= maxUnanswered && !s.stopped {
		s.changed.Wait()
	}
	s.unanswered++
	return !s.stopped
}

// finish ends reading. After the end of the body all messages are still answered. After any other error the
// stream is broken off.
func (s *stream) finish(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.unanswered-- // begin has counted a message that did not come.
	s.end = err
	s.stopped = s.stopped || err != io.EOF //nolint:errorlint // In the middle of a message it is wrapped.
	s.changed.Broadcast()
}

// answer takes the outcome of one message. It runs on the event loop of the process.
func (s *stream) answer(a answered) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.answers = append(s.answers, a)
	s.changed.Broadcast()
}

// stop ends the stream, because the client or the process has gone.
func (s *stream) stop() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = true
	s.changed.Broadcast()
}

// write writes answers until all are written or the stream is stopped. It returns whether the answer is
// complete, so that the client knows how the stream has ended.
func (s *stream) write(w io.Writer, flush func() error) bool {
	var answers []answered
	buffer := bufio.NewWriter(w)
	e := msgpack.NewEncoder(buffer)
	for {
		if answers = s.take(answers[:0]); len(answers) == 0 {
			break
		}
		for _, a := range answers {
			if encodeAnswer(e, a.sequence, a.outcome.Status.String(), a.outcome.Position) != nil {
				return false
			}
		}
		if buffer.Flush() != nil || flush() != nil {
			return false
		}
	}
	return s.writeEnd(w, flush)
}

// writeEnd tells the client of its mistake, if one has ended the stream. Its result is that of write.
func (s *stream) writeEnd(w io.Writer, flush func() error) bool {
	s.mu.Lock()
	end, unanswered := s.end, s.unanswered
	s.mu.Unlock()
	if end == nil || problemOf(end).code != http.StatusBadRequest {
		return end == io.EOF && unanswered == 0 //nolint:errorlint // As in finish.
	}
	err := encodeAnswer(msgpack.NewEncoder(w), 0, problemOf(end).status+": "+end.Error(), tob.Position{})
	return errors.Join(err, flush()) == nil
}

// take waits for answers, and exchanges them for an empty slice. It returns none if no more will come.
func (s *stream) take(empty []answered) (answers []answered) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(s.answers) == 0 && !s.stopped && (s.end == nil || s.unanswered > 0) {
		s.changed.Wait()
	}
	answers, s.answers = s.answers, empty
	s.unanswered -= len(answers)
	s.changed.Broadcast()
	return answers
}

func encodeAnswer(e *msgpack.Encoder, sequence uint64, status string, at tob.Position) error {
	return errors.Join(e.EncodeArrayLen(4), e.EncodeUint(sequence), e.EncodeString(status),
		e.EncodeUint(uint64(at.Instance)), e.EncodeUint(uint64(at.Offset)))
}

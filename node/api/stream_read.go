package api

import (
	"context"
	"io"
	"slices"
	"time"

	"github.com/vmihailenco/msgpack/v5"

	"paxon/internal/budget"
	"paxon/internal/envelope"
	"paxon/process"
	"paxon/tob"
)

// timedEvery is how many messages of a stream share one sample of the latency.
const timedEvery = 64

// listedBytes is the memory that a payload takes in a list.
const listedBytes = 24

// read submits messages until the body ends or is not valid.
func (s *stream) read(ctx context.Context, body io.Reader) {
	in := &inlet{buffer: newBuffer(s.spare, s.pace, forStreams), from: body}
	defer in.shrink()
	d := msgpack.NewDecoder(in)
	for room := s.await(); room > 0; room = s.await() {
		if err := s.readSome(ctx, d, in, room); err != nil {
			s.finish(err)
			return
		}
	}
}

// readSome waits for a message, and submits it together with those that have arrived behind it, at most room
// in all. At the end of the body the error is io.EOF.
func (s *stream) readSome(ctx context.Context, d *msgpack.Decoder, in *inlet, room int) error {
	arrived, err := in.arrived()
	if err == io.EOF { //nolint:errorlint // It is that very error at the end.
		return err
	} else if err != nil {
		return errNoArray(err)
	}
	if err := s.node.Gone(); err != nil || s.spoiled() {
		return err
	}
	room = min(room, cap(in.bytes)/listedBytes)
	first, count, length := consecutive(arrived, room, s.node.PayloadLimit())
	if count == 0 {
		return s.readOne(ctx, d, in)
	}
	rest := arrived[:length] // SubmitAllAs copies the payloads.
	in.at += length
	in.list = slices.Grow(in.list[:0], count)
	payloads := in.list
	for len(rest) > 0 {
		_, payload, n := envelope.ParseMessage(rest)
		payloads, rest = append(payloads, payload), rest[n:]
	}
	defer clear(payloads)
	_, err = s.node.SubmitAllAs(ctx, s.client, first, payloads, s.expect(first, count))
	return err
}

// consecutive measures the messages at the beginning of b that can be submitted together: they are whole,
// unsigned and within the limit, and each sequence follows on the one before.
func consecutive(b []byte, most, limit int) (first uint64, count, length int) {
	for ; count < most; count++ {
		sequence, payload, n := envelope.ParseMessage(b[length:])
		if count == 0 {
			first = sequence
		}
		if n == 0 || len(payload) > limit || sequence != first+uint64(count) {
			break
		}
		length += n
	}
	return first, count, length
}

// expect counts so many messages as pending, and returns the function that takes their outcomes.
func (s *stream) expect(first uint64, count int) tob.Done {
	s.mu.Lock()
	s.pending += count
	s.mu.Unlock()
	before, begun := s.count, time.Now()
	s.count += uint64(count)
	return func(from, count int, o tob.Outcome) {
		for i := from; i < from+count; i++ {
			if o.Status == tob.Delivered && (before+uint64(i))%timedEvery == 0 {
				s.latency.Observe(time.Since(begun).Seconds())
			}
		}
		s.answer(answered{first + uint64(from), count, o})
	}
}

func errNoArray(err error) error {
	return malformed("the body has no array where a message must begin: %w", err)
}

// readOne reads a message of any form, waits until it is whole, and submits it.
func (s *stream) readOne(ctx context.Context, d *msgpack.Decoder, in *inlet) error {
	n, err := d.DecodeArrayLen()
	if err != nil {
		return errNoArray(err)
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
			s.expect(sequence, 1)(0, 1, tob.Outcome{Status: tob.TooLarge})
		}
		return err
	}
	var payload []byte
	var signature process.Signature
	medium := s.spare.Share(size)
	defer medium.Release()
	if size <= unbudgeted || size <= atOnce && medium.TryGrow(size) {
		payload, signature, err = readShort(d, in, size, n)
	} else {
		long := arrive(s.bodies, s.pace, in, size)
		long.share.Proven = s.count > 0
		defer long.end() // After submit, the limits of the process count the payload.
		payload, signature, err = readLong(ctx, d, long, n)
	}
	if err != nil || s.spoiled() {
		return err
	}
	m := tob.Broadcast{Client: s.client, Sequence: sequence, Payload: payload}
	done := s.expect(sequence, 1)
	return submit(ctx, s.node, m, signature, func(o tob.Outcome) { done(0, 1, o) })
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

// atOnce is the size up to which a payload gets its memory before it has arrived, while streamBytes has room.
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

// readLong is readShort within the budget.
func readLong(
	ctx context.Context, d *msgpack.Decoder, a *arrival, elements int,
) ([]byte, process.Signature, error) {
	payload, err := a.payload(ctx, longestTimeout)
	if err != nil {
		return nil, nil, err
	}
	if len(payload) < a.most {
		return nil, nil, malformed("a payload that ends too early: %w", io.ErrUnexpectedEOF)
	}
	a.share.Pace.Begin()
	signature, err := readSignature(d, a.in, elements)
	if a.share.Pace.End(budget.Piece); a.share.Pace.Closed() { // The next message begins without a lag.
		err = errStalled
	}
	return payload, signature, err
}

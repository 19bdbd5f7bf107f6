package api

import (
	"errors"
	"mime"
	"net/http"
	"sort"
	"strconv"
	"strings"

	"paxon/internal/envelope"
	"paxon/node"
	"paxon/register"
	"paxon/tob"
)

func (h *handler) deliveries(w http.ResponseWriter, r *http.Request) {
	from, follow, err := rangeOf(r)
	if err != nil {
		answerError(w, err)
		return
	}
	cursor := h.node.Cursor(from)
	_, end := h.node.Bounds()
	first, err := cursor.Next() // It fails if from is truncated, which can still be answered.
	if err != nil {
		answerError(w, err)
		return
	}
	out := &deliveryWriter{to: w, msgpack: acceptsMsgpack(r)}
	if out.msgpack {
		w.Header().Set("Content-Type", msgpackType)
	} else {
		w.Header().Set("Content-Type", "application/x-ndjson")
	}
	if r.Method == http.MethodHead {
		return // The answer to a GET may have no end.
	}
	if follow {
		err = copyFollowing(r, cursor, first, out)
	} else {
		err = copyUntil(end, cursor, first, out)
	}
	switch {
	case r.Context().Err() != nil: // The reader has gone.
	case err != nil && !out.begun:
		answerError(w, err)
	case errors.Join(err, out.flush()) != nil:
		// The reader learns the reason when it requests the next position.
		breakOff(w, r)
	}
}

// copyFollowing writes deliveries without an end. It flushes whenever it has to wait for more.
func copyFollowing(r *http.Request, cursor *node.Cursor, at []node.Delivery, out *deliveryWriter) error {
	for {
		if err := out.add(at); err != nil {
			return err
		}
		if len(at) == 0 {
			if err := out.flush(); err != nil {
				return err
			}
			if err := cursor.Wait(r.Context()); err != nil {
				return err
			}
		}
		var err error
		if at, err = cursor.Next(); err != nil {
			return err
		}
	}
}

// copyUntil writes the deliveries of the instances below end.
func copyUntil(end register.Instance, cursor *node.Cursor, at []node.Delivery, out *deliveryWriter) error {
	for len(at) > 0 {
		below := sort.Search(len(at), func(i int) bool { return at[i].Position.Instance >= end })
		if err := out.add(at[:below]); err != nil || below < len(at) {
			return err
		}
		var err error
		if at, err = cursor.Next(); err != nil {
			return err
		}
	}
	return nil
}

// rangeOf reads the query of a request for deliveries.
func rangeOf(r *http.Request) (from tob.Position, follow bool, err error) {
	query := r.URL.Query()
	follow = true
	for key, values := range query {
		if len(values) != 1 || key != "from" && key != "follow" {
			return from, follow, malformed("query %s=%q: expected from and follow, each at most once",
				key, values)
		}
	}
	if query.Has("from") {
		if from, err = tob.ParsePosition(query.Get("from")); err != nil {
			return from, follow, malformed("query from: %w", err)
		}
	}
	if query.Has("follow") {
		if follow, err = strconv.ParseBool(query.Get("follow")); err != nil {
			return from, follow, malformed("query follow=%q: expected true or false",
				query.Get("follow"))
		}
	}
	return from, follow, nil
}

func acceptsMsgpack(r *http.Request) bool {
	for _, accepted := range r.Header.Values("Accept") {
		for kind := range strings.SplitSeq(accepted, ",") {
			if media, _, err := mime.ParseMediaType(kind); err == nil && media == msgpackType {
				return true
			}
		}
	}
	return false
}

// writeBytes is the size from which a deliveryWriter writes its buffer.
const writeBytes = 64 << 10

// deliveryWriter encodes deliveries into one buffer, which costs less than a Write for each.
type deliveryWriter struct {
	to      http.ResponseWriter
	msgpack bool // Otherwise the form is NDJSON.
	names   envelope.Names
	buffer  []byte
	begun   bool // A part of the answer was sent.
}

func (w *deliveryWriter) add(deliveries []node.Delivery) error {
	for i := range deliveries {
		d := &deliveries[i]
		name := w.names.Of(d.Client)
		var long []byte // A payload that is not worth a copy.
		if w.msgpack {
			w.buffer = envelope.AppendDelivery(w.buffer, d.Position, name, d.Sequence, len(d.Payload))
			if len(d.Payload) < writeBytes {
				w.buffer = append(w.buffer, d.Payload...)
			} else {
				long = d.Payload
			}
		} else {
			w.buffer = envelope.AppendLine(w.buffer, d.Position, name, d.Sequence, d.Payload)
		}
		if len(w.buffer)+len(long) >= writeBytes {
			if err := w.write(long); err != nil {
				return err
			}
		}
	}
	return nil
}

// write sends the buffer, and then more bytes.
func (w *deliveryWriter) write(more []byte) error {
	w.begun = true
	_, err := w.to.Write(w.buffer)
	if w.buffer = w.buffer[:0]; cap(w.buffer) > 4*writeBytes {
		w.buffer = nil // A long line has made it grow.
	}
	if err == nil && len(more) > 0 {
		_, err = w.to.Write(more)
	}
	return err
}

func (w *deliveryWriter) flush() error {
	if err := w.write(nil); err != nil {
		return err
	}
	return http.NewResponseController(w.to).Flush()
}

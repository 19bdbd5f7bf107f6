package api

import (
	"bufio"
	"errors"
	"io"
	"mime"
	"net/http"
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
	answered := &begun{Writer: w}
	out := bufio.NewWriterSize(answered, 64<<10)
	var encode func(node.Delivery) error
	if acceptsMsgpack(r) {
		w.Header().Set("Content-Type", msgpackType)
		encode = msgpackEncoder(out)
	} else {
		w.Header().Set("Content-Type", "application/x-ndjson")
		encode = jsonEncoder(out)
	}
	if r.Method == http.MethodHead {
		return // The answer to a GET may have no end.
	}
	flush := func() error {
		if err := out.Flush(); err != nil {
			return err
		}
		answered.yes = true
		return http.NewResponseController(w).Flush()
	}
	if follow {
		err = copyFollowing(r, cursor, first, encode, flush)
	} else {
		err = copyUntil(end, cursor, first, encode)
	}
	switch {
	case r.Context().Err() != nil: // The reader has gone.
	case err != nil && !answered.yes:
		answerError(w, err)
	case errors.Join(err, flush()) != nil:
		// The reader learns the reason when it requests the next position.
		breakOff(w, r)
	}
}

// begun remembers whether a part of the answer was sent.
type begun struct {
	io.Writer
	yes bool
}

func (b *begun) Write(p []byte) (int, error) {
	b.yes = true
	return b.Writer.Write(p)
}

// copyFollowing encodes deliveries without an end. It flushes whenever it has to wait for more.
func copyFollowing(
	r *http.Request, cursor *node.Cursor, at []node.Delivery,
	encode func(node.Delivery) error, flush func() error,
) error {
	for {
		for _, d := range at {
			if err := encode(d); err != nil {
				return err
			}
		}
		if len(at) == 0 {
			if err := flush(); err != nil {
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

// copyUntil encodes the deliveries of the instances below end.
func copyUntil(
	end register.Instance, cursor *node.Cursor, at []node.Delivery,
	encode func(node.Delivery) error,
) error {
	for len(at) > 0 {
		for _, d := range at {
			if d.Position.Instance >= end {
				return nil
			}
			if err := encode(d); err != nil {
				return err
			}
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

func jsonEncoder(out *bufio.Writer) func(node.Delivery) error {
	var names envelope.Names
	return func(d node.Delivery) error {
		_, err := out.Write(envelope.AppendLine(
			out.AvailableBuffer(), d.Position, names.Of(d.Client), d.Sequence, d.Payload))
		return err
	}
}

func msgpackEncoder(out *bufio.Writer) func(node.Delivery) error {
	var names envelope.Names
	return func(d node.Delivery) error {
		_, _ = out.Write(envelope.AppendDelivery( // The next Write returns the same error.
			out.AvailableBuffer(), d.Position, names.Of(d.Client), d.Sequence, len(d.Payload)))
		_, err := out.Write(d.Payload)
		return err
	}
}

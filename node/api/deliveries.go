package api

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/envelope"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

func (h *handler) deliveries(w http.ResponseWriter, r *http.Request) {
	from, follow, err := rangeOf(r)
	if err != nil {
		answerError(w, err)
		return
	}
	if from.Instance == 0 {
		from = tob.Position{Instance: 1}
	}
	c := &copier{
		node: h.node, from: from, at: tob.Position{Instance: from.Instance}, msgpack: acceptsMsgpack(r),
		in:  newBuffer(h.readers, paceOf(r), forHistory),
		out: outlet{buffer: newBuffer(h.readers, paceOf(r), forAnswers), to: w},
	}
	defer c.in.shrink()
	defer c.out.shrink()
	if c.msgpack {
		w.Header().Set("Content-Type", msgpackType)
	} else {
		w.Header().Set("Content-Type", "application/x-ndjson")
	}
	marks := !follow && r.Header.Get(envelope.EndHeader) == envelope.EndMarked
	if marks {
		w.Header().Set(envelope.EndHeader, envelope.EndMarked)
	}
	w.Header().Set(bufferingHeader, "no")
	w.Header().Set(envelope.OriginHeader, originOf(h.node.ID(), h.node.Directories(), h.node.RestoredAt()))
	flushes := canFlush(w)
	flush := func() error {
		if !flushes {
			return c.rests() // The server sends the rest when the handler returns.
		}
		return errors.Join(c.rests(), http.NewResponseController(w).Flush())
	}
	switch {
	case r.Method == http.MethodHead: // The answer to a GET may have no end.
		if _, err = c.load(0); err == nil {
			return
		}
	case follow && !flushes:
		err = refusal(http.StatusNotImplemented, "not supported",
			"the server cannot flush deliveries to a reader that follows them: %s", unwrapAdvice)
	case follow:
		err = copyFollowing(r.Context(), c, flush)
	default:
		if err = copyLatest(r.Context(), c, flush); err == nil && marks {
			c.out.bytes = envelope.AppendEnd(c.out.bytes, c.msgpack)
		}
	}
	switch {
	case paceOf(r).Closed(): // That ends the context too.
		breakOff(w, r)
	case follow && r.Context().Err() != nil: // The reader has gone.
	case err != nil && !c.out.begun:
		answerError(w, err)
	case errors.Join(err, flush()) != nil:
		// The reader learns the reason when it requests the next position.
		breakOff(w, r)
	}
}

// copyFollowing writes deliveries without an end. It flushes whenever it has to wait for more.
func copyFollowing(ctx context.Context, c *copier, flush func() error) error {
	for {
		found, err := c.batch()
		if !found && err == nil {
			if err = flush(); err == nil {
				err = c.node.Cursor(c.at).Wait(ctx)
			}
		}
		if err != nil {
			return err
		}
	}
}

// copyLatest writes all messages that were acknowledged before the request. It begins with what the process
// has, so that a reader gets those even without a quorum.
func copyLatest(ctx context.Context, c *copier, flush func() error) error {
	if err := copyDelivered(c); err != nil {
		return err
	}
	if c.out.begun || len(c.out.bytes) > 0 {
		if err := flush(); err != nil {
			return err
		}
	} else {
		c.unload() // A flush would begin the answer, which can still be an error.
	}
	waiting, cancel := context.WithTimeout(ctx, defaultTimeout)
	defer cancel()
	err := c.node.AwaitLatest(waiting)
	if errors.Is(err, context.DeadlineExceeded) {
		return refusal(http.StatusServiceUnavailable, "no quorum", "the process has not caught up with a "+
			"quorum within %v, so the cluster may have delivered more: check whether enough processes run, "+
			"or ask another one", defaultTimeout)
	}
	if err != nil {
		return err
	}
	return copyDelivered(c)
}

// copyDelivered writes the deliveries of the instances that are delivered now.
func copyDelivered(c *copier) error {
	_, end := c.node.Bounds()
	if c.at.Instance >= end {
		_, err := c.load(0) // A process that has stopped, or has no history, says so.
		return err
	}
	for c.at.Instance < end {
		if _, err := c.batch(); err != nil {
			return err
		}
	}
	return nil
}

// Proxies allow some 4 KiB for all headers of an answer. So an origin names at most originPeers other
// processes, and no directory that is longer than a real one.
const (
	originPeers    = 32
	directoryBytes = 48
)

// originOf returns the value of envelope.OriginHeader. It prefers the newest processes.
func originOf(self process.ID, known map[process.ID]string, restoredAt register.Instance) string {
	origin := envelope.Origin{
		Process: self, Directories: map[process.ID]string{self: known[self]}, RestoredAt: restoredAt,
	}
	for _, p := range slices.Backward(slices.Sorted(maps.Keys(known))) {
		if len(origin.Directories) <= originPeers && len(known[p]) <= directoryBytes {
			origin.Directories[p] = known[p]
		}
	}
	text, _ := json.Marshal(origin) // It has only numbers and strings.
	return string(text)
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

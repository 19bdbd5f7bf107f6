package api

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"time"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/process"
	"paxon/tob"
)

const (
	// defaultTimeout is how long a broadcast waits for its delivery unless the request names a time, and
	// longestTimeout the longest that it may name.
	defaultTimeout = 10 * time.Second
	longestTimeout = 10 * time.Minute
)

// outcome says whether a broadcast that was answered with an error delivers its message.
type outcome string

const (
	notDelivered outcome = "not delivered" // It is not, and will not be.
	unknown      outcome = "unknown"       // It may be delivered, now or later.
)

func (h *handler) broadcast(w http.ResponseWriter, r *http.Request) {
	if err := h.node.Gone(); err != nil {
		refuse(w, r, err)
		return
	}
	at, err := h.broadcastRequest(w, r)
	if err != nil {
		p := *problemOf(err)
		p.outcome = cmp.Or(p.outcome, notDelivered)
		answerError(w, &p)
		return
	}
	answer(w, http.StatusOK, struct {
		Instance uint64 `json:"instance"`
		Offset   uint32 `json:"offset"`
	}{uint64(at.Instance), at.Offset})
}

// timeoutOf reads the query of a broadcast.
func timeoutOf(r *http.Request) (time.Duration, error) {
	text := r.URL.Query().Get("timeout")
	if text == "" {
		return defaultTimeout, nil
	}
	timeout, err := time.ParseDuration(text)
	if err != nil || timeout <= 0 || timeout > longestTimeout {
		return 0, malformed("query timeout=%.80q: expected a time such as 500ms or 30s, of at most %v",
			text, longestTimeout)
	}
	return timeout, nil
}

// broadcastRequest reads a message and broadcasts it. Its size counts against bodyBytes until the process
// accepts it.
func (h *handler) broadcastRequest(w http.ResponseWriter, r *http.Request) (tob.Position, error) {
	m, err := messageOf(r)
	if err != nil {
		return tob.Position{}, err
	}
	signature, err := signatureOf(r, m)
	if err != nil {
		return tob.Position{}, err
	}
	timeout, err := timeoutOf(r)
	if err != nil {
		return tob.Position{}, err
	}
	limit := h.node.PayloadLimit()
	if r.ContentLength > int64(limit) {
		return tob.Position{}, &node.TooLargeError{Size: int(r.ContentLength), Limit: limit}
	}
	most := int(r.ContentLength)
	if most < 0 {
		most = limit + 1 // One more byte shows that a body of unknown length is too long.
	}
	body := arrive(h.bodies, paceOf(r), r.Body, most)
	defer body.end()
	conn := connectionOf(r)
	body.share.Proven = conn != nil && conn.proven
	switch m.Payload, err = body.payload(r.Context(), timeout); {
	case err != nil:
	case len(m.Payload) > limit:
		err = &node.TooLargeError{Size: len(m.Payload), Limit: limit}
	case int64(len(m.Payload)) < r.ContentLength:
		err = malformed("a body of %d bytes: expected %d, as in Content-Length", len(m.Payload), most)
	}
	if err != nil {
		abandon(w)
		return tob.Position{}, err
	}
	if conn != nil && len(m.Payload) > unbudgeted {
		conn.proven = true
	}
	begun := time.Now()
	at, err := h.deliver(r.Context(), m, signature, timeout, body)
	if err == nil {
		h.meter.broadcast.Observe(time.Since(begun).Seconds())
	}
	return at, err
}

// deliver broadcasts a message and waits for its delivery. It ends the arrival once the limits of the process
// count the message. The wait for room is part of the timeout.
func (h *handler) deliver(
	ctx context.Context, m tob.Broadcast, s process.Signature, timeout time.Duration, body *arrival,
) (tob.Position, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout-body.waited)
	defer cancel()
	if m.Sequence > 0 {
		ctx = node.Abandonable(ctx)
	}
	if m.Sequence == 0 || h.node.Founding() != nil || !h.node.KeepsHistory() {
		// Without a sequence, the client cannot send it again safely once it was accepted. So wait for a
		// leader before that. A founder that waits accepts no message at all. A process without a history
		// tells a used sequence only once it has heard how far the cluster has come.
		if err := h.node.AwaitLeader(ctx); err != nil {
			return tob.Position{}, err
		}
	}
	ended := make(chan tob.Outcome, 1)
	done := func(o tob.Outcome) { ended <- o }
	if err := submit(ctx, h.node, m, s, done); err != nil {
		if ctx.Err() != nil {
			err = errBusy()
		}
		return tob.Position{}, err
	}
	for body.end(); ; {
		select {
		case o := <-ended:
			if o.Status != tob.Full {
				return o.Position, h.services.ErrorOf(o, len(m.Payload))
			}
			if err := h.resubmit(ctx, m, s, done); err != nil {
				return tob.Position{}, errGap(m.Sequence)
			}
		case <-ctx.Done():
			return tob.Position{}, lateError(m, timeout, h.node.Leader() != 0)
		case <-h.node.Done():
			p := problemOf(h.node.Err()) // The reason is in the log.
			return tob.Position{}, &problem{p.code, p.status, unknown, fmt.Errorf(
				"the process has stopped: the message may still be delivered: %s", repeatAdvice(m))}
		}
	}
}

// resubmitPause lets others take the room that a message behind a gap has lost.
const resubmitPause = 20 * time.Millisecond

// resubmit submits a message again that has lost its room behind a gap. No budget counts a long one
// meanwhile, so it does not wait for room.
func (h *handler) resubmit(
	ctx context.Context, m tob.Broadcast, s process.Signature, done func(tob.Outcome),
) error {
	if err := wait.For(ctx, resubmitPause); err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if len(m.Payload) > unbudgeted {
		cancel()
	}
	return submit(ctx, h.node, m, s, done)
}

// errGap says that a message has waited in vain for an earlier one. Another process may have it too.
func errGap(sequence uint64) error {
	return &problem{http.StatusGatewayTimeout, "timeout", unknown, fmt.Errorf(
		"message %d waits for an earlier one of its client, which has not come or was refused: send that "+
			"one, and then all messages without an answer again", sequence)}
}

// lateError says that a message was accepted, and not delivered in time.
func lateError(m tob.Broadcast, timeout time.Duration, led bool) error {
	code, status, why := http.StatusGatewayTimeout, "timeout", ""
	if !led {
		code, status, why = http.StatusServiceUnavailable, "no leader", ", and there is no leader"
	}
	return &problem{code, status, unknown, fmt.Errorf(
		"not delivered within %v%s: the message may still be delivered: %s", timeout, why, repeatAdvice(m))}
}

// errBusy says that there was no room for a message in time.
func errBusy() error {
	return refusal(http.StatusServiceUnavailable, "busy",
		"too many messages wait for their delivery: send this one again later, or to another process")
}

// repeatAdvice says what to do about a message that may still be delivered.
func repeatAdvice(m tob.Broadcast) string {
	if m.Sequence > 0 {
		return "send it again with the same " + clientHeader + " and " + sequenceHeader +
			", to this process or another: it is delivered once"
	}
	return "look for it in /v1/deliveries before you send it again; with the headers " + clientHeader +
		" and " + sequenceHeader + " a message can be sent again at once"
}

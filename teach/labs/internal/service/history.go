package service

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/teach/labs/kit"
)

// pieceEnd ends the text of each Append, so that a value lists its Appends in their order.
const pieceEnd = ";"

// call is what the user of a client has seen.
type call struct {
	client           process.ID
	op               kit.Op
	result           string
	called, returned int // Places in the order of all calls and returns. An open call has returned at 0.
	since, until     time.Duration
}

func (c *call) String() string {
	text := fmt.Sprintf("Client %v calls %v at %s", c.client, c.op, millis(c.since))
	if c.returned == 0 {
		return text + ", and has no answer."
	}
	return fmt.Sprintf("%s, and is told %s at %s.", text, quoted(c.result), millis(c.until))
}

// history checks that calls are linearizable.
//
// Each result is a whole value, and only one client appends a given piece. So the order of the calls needs no
// search, and a contradiction names only the few calls that it needs. A test compares these rules with the
// search of package history/keys.
type history struct {
	calls []*call
	byOp  map[kit.Op][]*call
	clock int
}

func (h *history) begin(client process.ID, op kit.Op, now time.Duration) *call {
	if h.byOp == nil {
		h.byOp = map[kit.Op][]*call{}
	}
	h.clock++
	c := &call{client: client, op: op, called: h.clock, since: now}
	h.calls = append(h.calls, c)
	h.byOp[op] = append(h.byOp[op], c)
	return c
}

// end notes the result of a call. It returns nil if some order of the calls explains all results so far.
func (h *history) end(c *call, result string, now time.Duration) *flaw {
	h.clock++
	c.result, c.returned, c.until = result, h.clock, now
	if f := h.checkPieces(c); f != nil {
		return f
	}
	return h.checkOrder(c)
}

const (
	whoseQuestion = "Which call does this answer belong to, and when was it computed?"
	whoseHint     = "An answer must be the result of its own call, from the moment when it took effect."
)

// checkPieces compares a result with the Appends that were called.
func (h *history) checkPieces(c *call) *flaw {
	pieces := slices.Collect(strings.SplitAfterSeq(c.result, pieceEnd))
	times := map[string]int{}
	for _, piece := range pieces {
		times[piece]++
	}
	for _, piece := range pieces {
		asked := h.byOp[kit.Op{Append: true, Key: c.op.Key, Value: piece}]
		switch {
		case piece == "":
		case len(asked) == 0:
			why := fmt.Sprintf("nobody has appended %s to %s.", quoted(piece), c.op.Key)
			return contradiction(why, c).asks(whoseQuestion, whoseHint)
		case times[piece] > len(asked):
			why := fmt.Sprintf("the value contains %q %s, but it was appended only %s.",
				piece, often(times[piece]), often(len(asked)))
			return contradiction(why, append(slices.Clone(asked), c)...).asks(
				"What could have told the server that this call was executed before?",
				"A retry is a new entry. Each server must recognise it from the entries that it has applied.",
				"Number the calls of each client, and let Apply keep each client's last number and result.")
		}
	}
	own, equal := c.op.Value, h.byOp[c.op]
	switch {
	case !strings.HasSuffix(c.result, own):
		why := fmt.Sprintf("an Append returns the value that it has made, so this one must end with %q.", own)
		return contradiction(why, c).asks(whoseQuestion, whoseHint)
	case own != "" && times[own] < len(equal):
		why := fmt.Sprintf("%q was appended %s, but the value contains it only %s.",
			own, often(len(equal)), often(times[own]))
		return contradiction(why, equal...).asks("What tells a new call from a retry of the last one?",
			"Two calls of a client may have the same operation. Both must be executed.")
	}
	return nil
}

// checkOrder compares a result with the earlier results for its key.
func (h *history) checkOrder(c *call) *flaw {
	for _, other := range h.calls {
		switch {
		case other.returned == 0 || other.op.Key != c.op.Key || strings.HasPrefix(c.result, other.result):
		case other.returned < c.called:
			why := fmt.Sprintf("the first call had ended before the second began, "+
				"so the second value must begin with %s.", quoted(other.result))
			return contradiction(why, other, c).asks(
				"What did the server that answered know of the earlier call?",
				"A server cannot tell that it is behind. Only the log puts a call after all earlier ones.")
		case !strings.HasPrefix(other.result, c.result):
			why := "a value only grows, so one of the two must begin with the other."
			return contradiction(why, other, c).asks("From which state did each of these answers come?",
				"A result is known only when its entry is applied, and all servers must compute the same.")
		}
	}
	return nil
}

// contradiction tells some calls, and why they cannot all be right.
func contradiction(why string, calls ...*call) *flaw {
	var text strings.Builder
	for n, c := range calls {
		if !slices.Contains(calls[:n], c) {
			fmt.Fprintf(&text, "%v\n\n", c)
		}
	}
	text.WriteString("No order of the calls explains that: " + why)
	return &flaw{calls: slices.Clone(calls), text: text.String()}
}

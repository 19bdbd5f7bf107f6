package bench

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// hoarder gives messages back when it has a number of them, and at Flush.
type hoarder struct {
	Member
	full    int
	kept    []*Message
	applied *Sequence
	longest int // Of the slices that Submit has got.
}

func (h *hoarder) Submit(messages []*Message) {
	h.longest = max(h.longest, len(messages))
	for _, m := range messages {
		h.applied.Add(m.Payload)
	}
	h.applied.Show()
	if h.kept = append(h.kept, messages...); len(h.kept) == h.full {
		h.Flush()
	}
}

func (h *hoarder) Flush() {
	Finish(h.kept, nil)
	h.kept = nil
}

// Each caller has one message in flight, and a member without Call gets them alone and in order.
func TestCallersOfAMemberWithoutCall(t *testing.T) {
	h := &hoarder{full: 5, applied: NewSequence(16)}
	h.applied.ordered = true
	l := loneLoad(h, 1, Setting{Size: 16, Outstanding: 5, Callers: true})
	ended := make(chan error)
	go func() { ended <- l.run(t.Context()) }()
	require.NoError(t, Settle(t.Context(), h.applied, 100))
	l.stop()
	require.NoError(t, <-ended)
	assert.Equal(t, 1, h.longest)
	assert.Equal(t, l.given, l.answered)
	_, err := h.applied.whole(l.given)
	assert.NoError(t, err)
}

// meeting is a Caller whose calls fail, once a number of them wait together.
type meeting struct {
	Member
	missing atomic.Int32
	met     chan struct{}
}

func (m *meeting) Call(context.Context, []byte) error {
	if m.missing.Add(-1) == 0 {
		close(m.met)
	}
	<-m.met
	return errors.New("no quorum")
}

func TestCallersCallAtTheSameTime(t *testing.T) {
	m := &meeting{met: make(chan struct{})}
	m.missing.Store(7)
	l := loneLoad(m, 1, Setting{Size: 16, Outstanding: 7, Callers: true})
	require.ErrorContains(t, l.run(t.Context()), "no quorum")
	assert.EqualValues(t, 7, l.given)
}

// A caller may be held up for long between taking its number and sending its message.
func TestALateCallerIsNoFault(t *testing.T) {
	s, payload := NewSequence(16), newPayload(16)
	s.ordered, s.callers = true, true
	for _, n := range []uint64{MaxOutstanding + 9, 0} {
		writeNumber(payload, 0, n)
		s.Add(payload)
	}
	require.NoError(t, s.Err())
	_, err := s.whole(2)
	assert.ErrorContains(t, err, "none missing")
}

package bench

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

// delivered is a message, by its load and number, in an instance. Instance 0 is for systems without any.
type delivered struct {
	in   register.Instance
	load int
	n    uint64
}

// sequenceOf takes deliveries.
func sequenceOf(s *Sequence, all ...delivered) *Sequence {
	payload := newPayload(16)
	last := register.Instance(0)
	for _, d := range all {
		if d.in != last {
			s.At(d.in)
			last = d.in
		}
		writeNumber(payload, d.load, d.n)
		s.Add(payload)
	}
	s.Show()
	return s
}

// TestSequence gives each violation its error: B3.
func TestSequence(t *testing.T) {
	for want, all := range map[string][]delivered{
		"p7 delivered message 1 at 1/0, expected message 0":     {{1, 2, 1}},
		"message 0 twice at 1/1, expected each message once":    {{1, 1, 0}, {1, 1, 0}},
		"instance 1 at 2/1, expected one after 2":               {{2, 1, 0}, {1, 1, 1}},
		"a message of load 21 at 1/0, expected one below 21":    {{1, 21, 0}},
		"the last of 1 messages, 0 of them out of order at 1/1": {{1, 0, 0}},
	} {
		s := newSequence(7, 16)
		s.ordered = true
		_, err := sequenceOf(s, all...).whole(2)
		var wrong *DeliveryError
		require.ErrorAs(t, err, &wrong, want)
		require.ErrorContains(t, err, want)
	}
	for _, altered := range [][]byte{make([]byte, 16), newPayload(17), nil} {
		s := newSequence(7, 16)
		s.Add(altered)
		require.ErrorContains(t, s.Err(), "expected the 16 bytes that were broadcast")
	}
}

// TestSequenceOutOfOrder is for systems that promise no order of the messages of a load.
func TestSequenceOutOfOrder(t *testing.T) {
	s := sequenceOf(newSequence(1, 16), delivered{0, 0, 2}, delivered{0, 0, 0}, delivered{0, 1, 0})
	_, err := s.whole(3)
	require.ErrorContains(t, err, "1 of them out of order", "message 1 is missing")
	s = sequenceOf(s, delivered{0, 0, 1})
	_, err = s.whole(4)
	require.NoError(t, err)
	require.EqualValues(t, 4, s.Count())
	payload := newPayload(16)
	for n, has := range []bool{true, true, true, false} {
		writeNumber(payload, 0, uint64(n))
		require.Equal(t, has, s.Has(payload), n)
	}
	require.ErrorContains(t, sequenceOf(s, delivered{0, 0, 2}).Err(), "message 2 twice")

	s = sequenceOf(newSequence(1, 16), delivered{0, 0, MaxOutstanding + 1})
	require.ErrorContains(t, s.Err(), "expected message 0", "no load has as many in flight")
}

// TestSequenceWithRepeats ignores what a client has sent again, as an application does.
func TestSequenceWithRepeats(t *testing.T) {
	once := newSequence(1, 16)
	sequenceOf(once, delivered{0, 0, 0}, delivered{0, 0, 2}, delivered{0, 0, 1})
	twice := newSequence(2, 16)
	twice.repeats = true
	sequenceOf(twice, delivered{0, 0, 0}, delivered{0, 0, 2},
		delivered{0, 0, 0}, delivered{0, 0, 2}, delivered{0, 0, 1})
	a, err := once.whole(3)
	require.NoError(t, err)
	b, err := twice.whole(3)
	require.NoError(t, err)
	require.Equal(t, a, b)
	require.EqualValues(t, 2, twice.repeated.Load())
}

// TestDigest tells sequences apart that differ in their order or their instances alone.
func TestDigest(t *testing.T) {
	digest := func(all ...delivered) string {
		d, err := sequenceOf(newSequence(1, 16), all...).whole(uint64(len(all)))
		require.NoError(t, err)
		return d
	}
	first := digest(delivered{1, 1, 0}, delivered{1, 2, 0})
	require.Equal(t, first, digest(delivered{1, 1, 0}, delivered{1, 2, 0}))
	for name, other := range map[string]string{
		"order":    digest(delivered{1, 2, 0}, delivered{1, 1, 0}),
		"instance": digest(delivered{1, 1, 0}, delivered{2, 2, 0}),
		"less":     digest(delivered{1, 1, 0}),
	} {
		require.NotEqual(t, first, other, name)
	}
}

// A member that is started again reads only messages, and the last empty instances reach only some members.
func TestDigestIgnoresInstancesWithoutMessages(t *testing.T) {
	want, err := sequenceOf(newSequence(1, 16), delivered{2, 1, 0}).whole(1)
	require.NoError(t, err)
	s := newSequence(1, 16)
	s.At(1)
	sequenceOf(s, delivered{2, 1, 0}).At(4)
	got, err := s.whole(1)
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestCompare(t *testing.T) {
	a := settledReply{Process: 1, Count: 5, Digest: "abc"}
	require.NoError(t, compare([]settledReply{a, {Process: 2, Count: 5, Digest: "abc"}}))
	var wrong *DigestError
	require.ErrorAs(t, compare([]settledReply{a, {Process: 2, Count: 5, Digest: "abd"}}), &wrong)
	require.EqualValues(t, 2, wrong.Process)
	require.ErrorContains(t, wrong, "expected abc as p1")
}

// A sequence from an image goes on like the one that was saved.
func TestSequenceFromImage(t *testing.T) {
	saved, loaded, payload := NewSequence(MinSize), NewSequence(MinSize), newPayload(MinSize)
	writeNumber(payload, 1, 0)
	saved.Add(payload)
	require.Error(t, loaded.Load(bytes.NewReader(saved.Save()[1:])))
	require.NoError(t, loaded.Load(bytes.NewReader(saved.Save())))
	writeNumber(payload, 1, 1)
	saved.Add(payload)
	loaded.Add(payload)
	want, err := saved.whole(2)
	require.NoError(t, err)
	got, err := loaded.whole(2)
	require.NoError(t, err)
	require.Equal(t, want, got)
}

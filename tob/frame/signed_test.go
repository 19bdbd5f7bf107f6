package frame_test

import (
	"crypto/sha512"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/tob/frame"
)

// hashing signs a statement with its hash, twice: that is the greatest length of a signature.
type hashing struct{ process.Verifier }

func (hashing) Sign(statement []byte) process.Signature {
	sum := sha512.Sum512(statement)
	return process.Signature(slices.Concat(sum[:], sum[:]))
}

func signedRun(sequence uint64, payloads ...[]byte) []byte {
	return frame.AppendSignedRun(nil, frame.Client{Process: 1}, sequence, payloads, hashing{})
}

func TestASignedFrameIsReadAsItIsWritten(t *testing.T) {
	m := frame.Broadcast{Client: frame.Client{Process: 1}, Sequence: 1, Payload: make([]byte, 1000)}
	signature := hashing{}.Sign(frame.Statement(m))
	b := frame.AppendSigned(nil, m, signature)
	r, err := frame.ParseRun(append(b, "rest"...))
	require.NoError(t, err)
	require.Equal(t, b, r.Frame)
	require.Equal(t, []frame.Broadcast{m}, slices.Collect(frame.Unpack(b)))
	statement, got := r.Signature()
	require.Equal(t, frame.Statement(m), statement)
	require.Equal(t, signature, got)
	again, signed, text := r.SignedBy(hashing{})
	require.Equal(t, statement, text)
	require.Equal(t, b, again)
	require.EqualValues(t, frame.MaxSignature, signed)
	_, _, err = frame.ParseFrame(b)
	require.EqualError(t, err, "not a message frame: expected an array of 6")
}

func TestSignedFramesThatAreNone(t *testing.T) {
	whole := signedRun(1, []byte("a"), []byte("b"))
	none := [][]byte{
		signedRun(1),
		signedRun(math.MaxUint64, nil),
		frame.AppendSigned(nil, frame.Broadcast{}, process.Signature(make([]byte, process.MaxSignature+1))),
	}
	for cut := range whole {
		none = append(none, whole[:cut])
	}
	for _, b := range none {
		_, err := frame.ParseRun(b)
		require.Error(t, err, "%x", b)
	}
}

func TestOnlyANoopAndSoundSignedFramesHaveADigest(t *testing.T) {
	a, b := signedRun(1, []byte("a")), signedRun(2, []byte("b"))
	seen := map[frame.Digest]bool{}
	for _, batch := range [][]byte{frame.Noop(), a, b, slices.Concat(a, b), slices.Concat(b, a)} {
		require.Len(t, frame.DigestOf(batch), frame.DigestBytes)
		seen[frame.DigestOf(batch)] = true
	}
	require.Len(t, seen, 5)
	for _, batch := range [][]byte{nil, a[:len(a)-1], frame.AppendFrame(a, frame.Broadcast{})} {
		require.Empty(t, frame.DigestOf(batch))
	}
	require.Empty(t, frame.DigestBy(a, func(*frame.Run) []byte { return nil }))
}

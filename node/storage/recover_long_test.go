//go:build long

package storage

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestFlippedBitsInLongSegments flips many bits of a log whose segments are longer than a block. Only the
// bytes at the end of a block that are too few for a chunk are never read.
func TestFlippedBitsInLongSegments(t *testing.T) {
	s := newSample(t, 40<<10, 36<<10, 2)
	require.NotEmpty(t, s.older)
	for i, o := range append(slices.Clone(s.older), closedSegment{number: s.newest, length: s.start}) {
		harmless := map[int64]bool{}
		for at := int64(i); at < o.length; at += 31 {
			if s.requireDetected(t, o.number, at*8+at%8, o.length) {
				harmless[at] = true
			}
		}
		for at := int64(blockBytes - headerBytes); at < blockBytes; at++ {
			if s.requireDetected(t, o.number, at*8, o.length) {
				harmless[at] = true
			}
		}
		for at := range harmless {
			require.GreaterOrEqual(t, at, int64(blockBytes-headerBytes))
			require.Less(t, at, int64(blockBytes))
		}
	}
}

// TestEveryFlippedBit flips every bit of a small log.
func TestEveryFlippedBit(t *testing.T) {
	s := newSample(t, 1<<10, 600, 3)
	for _, o := range s.older {
		for bit := range o.length * 8 {
			require.False(t, s.requireDetected(t, o.number, bit, o.length), "bit %d", bit)
		}
		for bit := o.length * 8; bit < (o.length+32)*8; bit++ {
			require.True(t, s.requireDetected(t, o.number, bit, o.length), "bit %d", bit)
		}
	}
	for bit := range s.end * 8 {
		require.False(t, s.requireDetected(t, s.newest, bit, s.start), "bit %d", bit)
	}
	for bit := s.end * 8; bit < (s.end+32)*8; bit++ {
		require.True(t, s.requireDetected(t, s.newest, bit, s.start), "bit %d", bit)
	}
}

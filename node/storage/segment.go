package storage

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// segment is one file of the log. It is prepared, active, closed, unneeded and spare, one after the other;
// doc.go draws that. A prepared file is with spares.preparing, and spare ones are in spares.names. The
// others are with the forcedLog.
type segment struct {
	number       uint32
	length       int64  // In bytes, once it is closed.
	liveRecords  int    // How many live puts and amendments it has,
	liveBytes    int64  // and how many bytes they take.
	lastInstance uint64 // The highest one whose batch or index record it has, 0 if there is none.
	cutShort     bool   // It was closed early, and its file is trimmed once the next header is durable.
}

// needed reports whether the segment has a live record, or something of the history from instance first on.
func (s *segment) needed(first uint64) bool { return s.liveRecords > 0 || s.lastInstance >= first }

// segmentOf returns the segment of that number, nil if the list does not have it. The list is in the order
// of numbers.
func segmentOf(list []*segment, number uint32) *segment {
	i, ok := slices.BinarySearchFunc(list, number, func(s *segment, number uint32) int {
		return cmp.Compare(s.number, number)
	})
	if !ok {
		return nil
	}
	return list[i]
}

// How files of the log are named: a number of six or more digits and what the file is.
const (
	segmentSuffix = ".seg"
	spareSuffix   = ".spare" // was a segment and is to be overwritten by another
	zeroSuffix    = ".zero"  // zero-filled, to be overwritten by its first segment
)

func fileName(number uint32, suffix string) string {
	return fmt.Sprintf("%06d%s", number, suffix)
}

// segmentNumber returns the number in the name of a segment, and whether it is one.
func segmentNumber(name string) (uint32, bool) {
	digits, ok := strings.CutSuffix(name, segmentSuffix)
	n, err := strconv.ParseUint(digits, 10, 32)
	return uint32(n), ok && err == nil && name == fileName(uint32(n), segmentSuffix)
}

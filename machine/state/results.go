package state

import (
	"bytes"

	"github.com/zeebo/xxh3"
)

// longResult is the length from which equal results of a batch share one copy. The copy of a shorter one
// costs about as little as the search for its twin.
const longResult = 1 << 10

// copyResult copies the result for the next outcome, because a later command may change it.
//
// Thousands of short commands in a batch may all return one stored value, and no caller is answered before
// the batch ends. So equal results share a copy, which belongs to the last of their outcomes.
func (a *Applier) copyResult(result []byte) []byte {
	if len(result) < longResult {
		return bytes.Clone(result)
	}
	if a.holders == nil {
		a.holders = map[uint64]int{}
	}
	hash := xxh3.Hash(result)
	earlier, found := a.holders[hash]
	a.holders[hash] = len(a.outcomes)
	if found && bytes.Equal(a.outcomes[earlier].Value, result) {
		a.outcomes[earlier].Shared = true
		return a.outcomes[earlier].Value
	}
	return bytes.Clone(result)
}

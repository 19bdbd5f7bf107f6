//go:build hunt

package compositions_test

import (
	"io"
	"testing"

	"paxon/internal/harness/compositions"
)

func TestNoCompositionViolatesAProperty(t *testing.T) {
	for _, name := range compositions.All() {
		runs{seeds: []uint64{12}, shorter: 6}.trace(t, io.Discard, name)
	}
}

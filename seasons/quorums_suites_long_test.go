//go:build long

package seasons_test

import (
	"testing"

	"paxon/internal/harness/sweep"
)

func TestSuitesGoByQuorums(t *testing.T) {
	for name, v := range weighted(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			goesByQuorums(t, v, sweep.Size(5, 20))
		})
	}
}

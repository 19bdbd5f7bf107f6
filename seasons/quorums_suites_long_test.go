//go:build long

package seasons_test

import (
	"testing"
)

func TestSuitesGoByQuorums(t *testing.T) {
	for name, v := range weighted(t) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			goesByQuorums(t, v, 20)
		})
	}
}

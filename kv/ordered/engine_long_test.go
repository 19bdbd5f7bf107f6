//go:build long

package ordered_test

import (
	"testing"

	"paxon/kv"
	"paxon/kv/kvtest"
)

func TestConformance(t *testing.T) {
	kvtest.Run(t, func(t *testing.T) kv.Engine {
		t.Helper()
		return open(t, 0)
	})
}

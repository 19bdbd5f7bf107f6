//go:build long

package registers_test

import (
	"testing"

	"paxon/kv"
	"paxon/kv/kvtest"
)

// TestEngine runs the suite of engines on the first of three processes.
func TestEngine(t *testing.T) {
	kvtest.Run(t, func(t *testing.T) kv.Engine {
		t.Helper()
		return open(t).Engine
	})
}

// TestAcross runs the suite with reads and listings at all processes in turn.
func TestAcross(t *testing.T) {
	kvtest.Run(t, func(t *testing.T) kv.Engine {
		t.Helper()
		return open(t)
	})
}

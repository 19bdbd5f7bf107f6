package orderedtest_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenordered"
	"paxon/kv/ordered/orderedtest"
)

func TestSound(t *testing.T) {
	for _, processes := range []int{3, 5} {
		a := conformance.CrashRecovery()
		a.Processes = processes
		require.NoError(t, orderedtest.Check(nil, a))
	}
}

// TestBroken shows that each broken engine violates its own property, and no other.
func TestBroken(t *testing.T) {
	for _, p := range brokenordered.Parts() {
		err := orderedtest.Check(p.Change, conformance.Assumptions{Seeds: 20})
		assert.Equal(t, p.Properties, conformance.Properties(err), p.Name)
	}
}

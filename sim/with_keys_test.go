package sim_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/process"
	"paxon/sim"
)

func TestASignatureHoldsForOneKeyAndOneStatement(t *testing.T) {
	statement, checker := []byte("accept L7 in view 3"), sim.Signer(4, 4)
	for _, key := range []process.ID{1, 4, process.FirstClientKey} {
		signature := sim.Signer(key, 4).Sign(statement)
		assert.True(t, checker.Check(key, statement, signature))
		assert.False(t, checker.Check(2, statement, signature), "another key")
		assert.False(t, checker.Check(key, statement, signature[1:]), "a part of the signature")
		assert.False(t, checker.Check(key, append(slices.Clone(statement), 0), signature), "one more byte")
		for bit := range 8 * len(statement) {
			other := slices.Clone(statement)
			other[bit/8] ^= 1 << (bit % 8)
			assert.False(t, checker.Check(key, other, signature), "bit %d", bit)
		}
	}
}

func TestAnUnknownKeySignsNothing(t *testing.T) {
	for _, key := range []process.ID{0, 5, process.FirstClientKey - 1, process.FirstClientKey + 64} {
		assert.False(t, sim.Signer(1, 4).Check(key, nil, sim.Signer(key, 4).Sign(nil)), "key %d", key)
	}
}

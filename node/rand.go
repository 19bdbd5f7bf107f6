package node

import (
	crypto "crypto/rand"
	"math/rand/v2"

	"paxon/process"
)

// newRand returns the randomness of one incarnation, with a seed from the operating system.
func newRand() process.Rand {
	var seed [32]byte
	_, _ = crypto.Read(seed[:]) // It never returns an error.
	return rand.New(rand.NewChaCha8(seed))
}

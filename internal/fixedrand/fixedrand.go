package fixedrand

import (
	"math/rand/v2"

	"paxon/process"
)

// New makes the randomness of one incarnation.
func New(self process.ID, i process.Incarnation) process.Rand {
	return rand.New(&source{self: self, incarnation: i})
}

// source seeds its generator at the first draw. Until then, a search can rename the process.
type source struct {
	self        process.ID
	incarnation process.Incarnation
	generator   *rand.PCG
}

func (s *source) Uint64() uint64 {
	if s.generator == nil {
		s.generator = rand.NewPCG(uint64(s.self), uint64(s.incarnation))
	}
	return s.generator.Uint64()
}

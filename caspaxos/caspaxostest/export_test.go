package caspaxostest

import (
	"math/rand/v2"

	"paxon/conformance"
)

// HuntWithHoles is Hunt, except that no acceptor fills its holes.
func HuntWithHoles(f Factory, a conformance.Assumptions, seed uint64) Outcome {
	p := newPlan(a, rand.New(rand.NewPCG(seed, 2)))
	p.options.Limits.Fill = 0
	return hunt(planned(f, a, p, seed, nil), seed)
}

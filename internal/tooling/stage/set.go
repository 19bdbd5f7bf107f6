package stage

import "paxon/process"

// set is a set of processes. It has a bit for each, so that moves can be copied and compared.
type set uint64

// mostInSet is the highest ID that a set can hold.
const mostInSet = 63

func setOf(some ...process.ID) (s set) {
	for _, p := range some {
		s |= 1 << p
	}
	return s
}

func (s set) has(p process.ID) bool { return s>>p&1 == 1 }

func (s set) list() (some []process.ID) {
	for p := process.ID(1); s>>p != 0; p++ {
		if s.has(p) {
			some = append(some, p)
		}
	}
	return some
}

//go:build hunt

package nodetest_test

import "testing"

func TestTheDefaultAnswersAtEachRateOfItsDisks(t *testing.T) {
	const mostMessages = 200_000 // Short messages cost real time. So many still exceed the backlog of a disk.
	for _, rate := range []int64{300 * kB, mB, 3 * mB, 10 * mB, 25 * mB, fastDisk} {
		for _, size := range []int{128, 4 * kB, 64 * kB, mB, 8 * mB} {
			servesAtTheRate(t, rate, size, min(64*mB, mostMessages*size))
		}
	}
}

//go:build long

package walk_test

import "testing"

// These walks are short, and together have each kind of step. The hunt takes all seeds up to 100.
func TestTheUsualWalks(t *testing.T) {
	usual := []uint64{
		1, 2, 4, 7, 9, 11, 13, 15, 17, 19, 20, 25, 31, 32, 33, 34,
		39, 46, 47, 51, 62, 68, 75, 77, 80, 83, 84, 90, 91, 92, 98,
	}
	requireEachKind(t, walks(t, usual, ""))
}

// These variants have assumptions of their own, and few of the usual walks draw them.
func TestWalksOfWinterSummerAndCheap(t *testing.T) {
	const withBursts, plain, tended = 2, 5, 6
	for _, name := range []string{"winter", "fall+summer", "cheap+fall+spring"} {
		t.Run(name, func(t *testing.T) { walks(t, []uint64{withBursts, plain, tended}, name) })
	}
}

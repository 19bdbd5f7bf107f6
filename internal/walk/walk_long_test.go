//go:build long

package walk_test

import "testing"

func TestTheUsualWalks(t *testing.T) { walks(t, 1, usual, *variant) }

// These variants have assumptions of their own, and few of the usual walks draw them.
func TestWalksOfWinterSummerAndCheap(t *testing.T) {
	for _, name := range []string{"winter", "fall+summer", "cheap+fall+spring"} {
		t.Run(name, func(t *testing.T) { walks(t, 1, 8, name) })
	}
}

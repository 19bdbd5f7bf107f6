//go:build hunt

package walk_test

import "testing"

func TestTheWalksOfTheFirstSeeds(t *testing.T) { requireEachKind(t, walks(t, seedsFrom(1, many), "")) }

func TestTheFirstWalksOfVariantsWithAssumptions(t *testing.T) {
	names := []string{"winter", "fall+summer", "cheap+fall+spring", "cheap+fall+spring+two-votes"}
	for _, name := range names {
		t.Run(name, func(t *testing.T) { walks(t, seedsFrom(1, 8), name) })
	}
}

func TestTheRegisterWalksOfTheFirstSeeds(t *testing.T) { registerWalks(t, 1, many/2) }

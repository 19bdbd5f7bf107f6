//go:build long

package walk_test

import (
	"testing"

	"paxon/internal/harness/walk"
)

func TestTheUsualFoundingWalks(t *testing.T) { foundingWalks(t, 0, 48) }

// Each subject has every fourth seed.
func TestFoundingWalksLoseAWriteWithoutEachRule(t *testing.T) {
	const subjects, seeds = 4, 400
	for _, off := range []walk.Rule{walk.Charter, walk.Listening, walk.Word, walk.Fstab} {
		t.Run(string(off), func(t *testing.T) {
			for subject := range uint64(subjects) {
				lost := false
				for seed := subject; seed < seeds && !lost; seed += subjects {
					_, failure := walk.DrawFounding(t, seed, off)
					lost = failure != nil && failure.Property == walk.Keeps
					if lost {
						t.Logf("seed %d: %v", seed, failure)
					}
				}
				if !lost {
					t.Errorf("no walk of subject %d loses a write", subject)
				}
			}
		})
	}
}

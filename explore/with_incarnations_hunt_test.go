//go:build hunt

package explore_test

import (
	"testing"

	"paxon/explore"
)

func TestSecondLifeAtLength(t *testing.T) {
	livesHold(t, map[uint64]explore.LifeBounds{
		670221: contested(3, 0, 3), 2215037: contested(3, 0, 2), 246726: contested(4, 0, 0),
	})
}

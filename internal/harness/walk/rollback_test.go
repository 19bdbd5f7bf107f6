package walk

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

var withRegisters = append(slices.Clone(everything), Registers)

func TestASnapshotOfARunningDiskStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, Step{Do: RollBack, P: 3, N: OfRunning, Unplugged: true})
}

func TestACopyOfAStoppedDirectoryStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3}, withRegisters, Step{Do: RollBack, P: 1, N: OfStopped})
}

// The snapshot of p1 has met no founder, and that of p2 has met one.
func TestASnapshotFromTheFoundingStaysOut(t *testing.T) {
	story(t, Setting{Founders: 3, Snapshots: true}, withRegisters,
		Step{Do: RollBack, P: 1, N: OfFounding}, Step{Do: RollBack, P: 2, N: OfFounding})
}

func TestARollBackNeedsEachRule(t *testing.T) {
	for finding, s := range map[string]Setting{
		"is not found out":                 {Founders: 3, unmarked: true},
		"with the vote of the proved copy": {Founders: 3, unaccused: true},
	} {
		for _, s.Subject = range withRegisters {
			_, failure := Script{s, []Step{{Do: RollBack, P: 3}}}.Play(t)
			require.NotNil(t, failure, "%s: %s", s.Subject, finding)
			require.Equal(t, Outdated, failure.Property, "%s: %v", s.Subject, failure)
			require.Contains(t, failure.What, finding, s.Subject)
		}
	}
}

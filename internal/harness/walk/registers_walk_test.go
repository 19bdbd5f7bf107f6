package walk_test

import (
	"flag"
	"fmt"
	"os"
	"testing"

	"paxon/internal/harness/walk"
)

var ofRegisters = flag.Uint64("walk.registers", 1, "the number of walks of registers")

func TestRegisterWalks(t *testing.T) { registerWalks(t, *first, *ofRegisters) }

// registerWalks returns how many steps of each kind were taken.
func registerWalks(t *testing.T, first, count uint64) map[walk.Kind]int {
	t.Helper()
	taken := map[walk.Kind]int{}
	for seed := first; seed < first+count; seed++ {
		fmt.Fprintln(os.Stderr, "the walk of seed", seed, "begins")
		script, failure := walk.DrawRegisters(t, seed)
		logSameMachine(t, seed, script)
		for _, step := range script.Steps {
			taken[step.Do]++
		}
		if failure != nil && *shorten {
			script, failure = script.Shorten(t, failure)
			t.Fatalf("seed %d: %v\n%v\n\n%s\nagain: go test ./internal/harness/walk -run TestRegisterWalks "+
				"-walk.first %d -walk.registers 1", seed, failure, script, failure.Details, seed)
		} else if failure != nil {
			t.Errorf("seed %d: %v\n%v", seed, failure, script)
		}
	}
	return taken
}

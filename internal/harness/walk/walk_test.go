package walk_test

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"

	"paxon/internal/harness/walk"
)

// A change gets a few short walks. Many walks of drawn variants must have each kind of step.
const few, many = 6, 100

var (
	first   = flag.Uint64("walk.first", 4, "the seed of the first walk")
	count   = flag.Uint64("walk.count", few, "the number of walks")
	variant = flag.String("walk.variant", "", "the variant of all walks, in place of drawn ones")
	shorten = flag.Bool("walk.shorten", true, "stop at the first walk that fails, and shorten it")
)

func TestWalks(t *testing.T) {
	taken := walks(t, seedsFrom(*first, *count), *variant)
	if *count >= many && *variant == "" { // A variant may leave a kind out.
		requireEachKind(t, taken)
	}
}

func seedsFrom(first, count uint64) (seeds []uint64) {
	for i := range count {
		seeds = append(seeds, first+i)
	}
	return seeds
}

// walks returns how many steps of each kind were taken.
func walks(t *testing.T, seeds []uint64, variant string) map[walk.Kind]int {
	t.Helper()
	taken := map[walk.Kind]int{}
	for _, seed := range seeds {
		// A panic in a goroutine of the cluster ends the program at once, and t.Log would be lost.
		fmt.Fprintln(os.Stderr, "the walk of seed", seed, "begins")
		script, failure := walk.Draw(t, seed, variant)
		logSameMachine(t, seed, script)
		for _, step := range script.Steps {
			taken[step.Do]++
		}
		switch {
		case failure == nil:
		case *shorten:
			fmt.Fprintf(os.Stderr, "seed %d: %v; shortening its steps\n", seed, failure)
			script, failure = script.Shorten(t, failure)
			t.Fatalf("seed %d: %v\n%v\n\n%s\nagain: go test ./internal/harness/walk -run TestWalks "+
				"-walk.first %d -walk.count 1 -walk.variant=%s",
				seed, failure, script, failure.Details, seed, variant)
		default:
			t.Errorf("seed %d: %v\n%v\n\n%s", seed, failure, script, failure.Details)
		}
	}
	return taken
}

func requireEachKind(t *testing.T, taken map[walk.Kind]int) {
	t.Helper()
	all := []walk.Kind{walk.RollBack}
	for kind := walk.Start; kind <= walk.Degrade; kind++ {
		all = append(all, kind)
	}
	for _, kind := range all {
		example := walk.Step{Do: kind, P: 1, Q: 2, N: 1}
		t.Logf("%6d steps such as: %v", taken[kind], example)
		if taken[kind] == 0 {
			t.Errorf("no walk has a step such as %q: add a seed that has one", example)
		}
	}
}

func logSameMachine(t *testing.T, seed uint64, script walk.Script) {
	t.Helper()
	if slices.ContainsFunc(script.Steps, func(s walk.Step) bool { return s.SameMachine }) {
		t.Logf("seed %d has a replacement that keeps the address", seed)
	}
}

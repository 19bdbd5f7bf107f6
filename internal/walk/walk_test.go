package walk_test

import (
	"flag"
	"testing"

	"paxon/internal/walk"
)

var (
	first   = flag.Uint64("walk.first", 1, "the seed of the first walk")
	count   = flag.Uint64("walk.count", 40, "the number of walks")
	shorten = flag.Bool("walk.shorten", true, "shorten a walk that fails, and print the state of its processes")
)

func TestWalks(t *testing.T) {
	for seed := *first; seed < *first+*count; seed++ {
		script, failure := walk.Draw(t, seed)
		switch {
		case failure == nil:
		case *shorten:
			script, failure = script.Shorten(t, failure)
			t.Fatalf("seed %d: %v\n%v\n\n%s\nagain: go test ./internal/walk -run TestWalks -walk.first %d "+
				"-walk.count 1", seed, failure, script, failure.Details, seed)
		default:
			t.Errorf("seed %d: %v\n%v", seed, failure, script)
		}
	}
}

package conformance_test

import (
	"fmt"

	"paxon/conformance"
	"paxon/seasons"
	"paxon/tob/tobtest"
)

// A suite gets the assumptions of a part. Here two of three processes may crash for good, so the last one
// decides nothing any more. Each failure names the property that does not hold, and the seed or schedule
// that shows it.
func Example() {
	assumptions := conformance.CrashStop()
	assumptions.Crashes, assumptions.Needed = 2, 1
	assumptions.Layers = []string{conformance.Seeds}
	err := tobtest.Check(seasons.CrashStop, assumptions)
	first := conformance.Failures(err)[0]
	fmt.Println(first.Property, first.Layer, first.Replay)
	// Output: TO1 Termination progress seed 1
}

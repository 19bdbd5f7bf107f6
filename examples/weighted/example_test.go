package weighted_test

import (
	"fmt"

	"paxon/examples/weighted"
	"paxon/seasons"
	"paxon/seasons/spring"
	"paxon/sim"
)

// The first of four processes has two votes, so it is a quorum with any other.
func Example() {
	season, err := weighted.Season(2, 1, 1, 1)
	if err != nil {
		panic(err)
	}
	v, err := seasons.Compose(season, spring.Season())
	if err != nil {
		panic(err)
	}
	result := sim.Run(sim.UsualConfig(v, 4), 1, nil)
	fmt.Println(v.Name, "delivers:", result.Delivered > 0, "violation:", result.Violation)
	fmt.Println(v.Check(3))

	_, err = weighted.Season(2, 1, 1, -1)
	fmt.Println(err)
	// Output:
	// spring+weighted=2.1.1.1 delivers: true violation: <nil>
	// votes for 4 processes, and 3 of them: expected a number for each
	// votes [2 1 1 -1]: expected 0 to 1000000 for each process, and more than 0 in all
}

package coded_test

import (
	"fmt"

	"paxon/examples/coded"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/sim"
)

// Each of five copies stores a third of a value.
func Example() {
	season, err := coded.Season(3)
	if err != nil {
		panic(err)
	}
	v, err := seasons.Compose(season, fall.Season())
	if err != nil {
		panic(err)
	}
	result := sim.Run(sim.UsualConfig(v, 5), 1, nil)
	fmt.Println(v.Name, "delivers:", result.Delivered > 0, "violation:", result.Violation)
	fmt.Println(v.Correct(5), "of 5 must be correct")
	fmt.Println(v.Check(4))
	// Output:
	// coded=3+fall delivers: true violation: <nil>
	// 4 of 5 must be correct
	// coded=3 with 4 acceptors: expected at least 5, so that one may fail
}

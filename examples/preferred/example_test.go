package preferred_test

import (
	"fmt"

	"paxon/examples/preferred"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/spring"
	"paxon/sim"
)

// p3 leads at first, and p1 if p3 fails.
func Example() {
	v, err := seasons.Compose(preferred.Season(3, 1, 2), fall.Season(), spring.Season())
	if err != nil {
		panic(err)
	}
	result := sim.Run(sim.UsualConfig(v, 3), 1, nil)
	fmt.Println(v.Name, "delivers:", result.Delivered > 0, "violation:", result.Violation)
	// Output: fall+preferred+spring delivers: true violation: <nil>
}

package nearest_test

import (
	"fmt"

	"paxon/examples/nearest"
	"paxon/seasons"
	"paxon/seasons/spring"
	"paxon/sim"
)

// A variant with a part of its own runs like any other. Its messages come after those that all variants have.
func Example() {
	v, err := seasons.Compose(nearest.Season(), spring.Season())
	if err != nil {
		panic(err)
	}
	for _, m := range v.Messages()[len(seasons.Messages()):] {
		fmt.Printf("%T\n", m)
	}
	result := sim.Run(sim.UsualConfig(v, 3), 1, nil)
	fmt.Println(v.Name, "delivers:", result.Delivered > 0, "violation:", result.Violation)
	// Output:
	// nearest.probe
	// nearest+spring delivers: true violation: <nil>
}

//go:build hunt

package clients

import (
	"fmt"
	"math/rand/v2"
	"testing"
)

func TestLongControl(t *testing.T) {
	r := rand.New(rand.NewPCG(*seed, 1))
	long := value(r, 1<<20)
	trials := []trial{
		{"both write", "go-redis rueidis " + patient, 0, behind(long, 12, "SET s1 "+long)},
		{"million", "redigo", 0, behind(long[:100], 1_000_000, "GET s0")},
		{"slow reader", "redigo", 400_000, behind(value(r, largest), 1, "INCR n")},
	}
	for i := range 6 {
		size := largest >> r.IntN(20)
		count := 1 + r.IntN(min(2000, 12*largest/size)) // The requests are within the limit of a pipeline.
		trials = append(trials,
			trial{fmt.Sprint("mixed ", i), patient, r.IntN(3) * 4 << 20, mixed(r, count, size)})
	}
	control(t, trials)
}

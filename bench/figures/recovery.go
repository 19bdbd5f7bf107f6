package figures

import (
	"paxon/bench"
	"paxon/internal/tooling/plot"
	"paxon/seasons"
)

// recovery is a process of this machine that was ended with messages in its log.
type recovery struct {
	messages   int
	checkpoint uint64           // Instances from one checkpoint to the next; 0 for none.
	variant    *seasons.Variant // Nil for fast Paxos.
}

func (r *recovery) name() string {
	if r.variant == nil {
		return fast
	}
	return r.variant.Name
}

// figure27 is how long a recovery takes, by what was logged.
func figure27(s Scale) []Chart {
	c := Chart{
		Name: "27", Title: "Recovery time, by number of logged messages",
		Conditions: "fast Paxos, 1 KB messages, one in each record",
		X:          plot.Axis{Label: "messages logged"},
		Y:          plot.Axis{Label: "seconds until it can take part"},
	}
	if s == Machine {
		numbers := []int{1000, 2000, 5000, 10000, 20000, 50000}
		for _, kind := range []struct {
			name       string
			checkpoint uint64
		}{{"no checkpoint", 0}, {"a checkpoint every 4096 instances", 4096}} {
			c.Lines = append(c.Lines, Line{
				Name: kind.name, variant: kind.name + ", %s", needs: recovers,
				Points: of(numbers, func(n int) Point {
					of := recovery{messages: n, checkpoint: kind.checkpoint}
					return Point{X: float64(n), recovered: &of}
				}),
			})
		}
		return []Chart{c}
	}
	numbers := []int{100, 250, 500, 750, 1000, 1500, 2000}
	c.Conditions += ", 4 processes"
	for _, kind := range []struct {
		name       string
		each       bool
		checkpoint uint64
	}{
		{"a read for each record", true, 0},
		{"one log from end to end", false, 0},
		{"the same, a checkpoint every 400 instances", false, 400},
	} {
		c.Lines = append(c.Lines, Line{
			Name: kind.name, variant: kind.name + ", %s", needs: recovers,
			Points: of(numbers, func(n int) Point {
				set := simulated(fast, 4, bench.AtAll)
				set.Outstanding, set.Burst, set.Messages = 0, n, 1
				set.Costs.ReadEach, set.Checkpoint = kind.each, kind.checkpoint
				return Point{X: float64(n), Simulated: &set, reads: true}
			}),
		})
	}
	return []Chart{c}
}

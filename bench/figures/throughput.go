package figures

import (
	"fmt"
	"strconv"
	"time"

	"paxon/bench"
	"paxon/internal/tooling/plot"
)

func byProcesses(numbers []int) plot.Axis {
	return plot.Axis{Label: "processes", Free: true, Ticks: ticks(numbers)}
}

func ticks(numbers []int) (all []float64) {
	for _, n := range numbers {
		all = append(all, float64(n))
	}
	return all
}

func perSecond() plot.Axis { return plot.Axis{Label: "messages/s"} }

const asMany = "1 KB messages, as many as possible (100 in flight at each process that broadcasts)"

// figure23a is regular against fast Paxos.
func figure23a(s Scale, numbers []int) []Chart {
	c := Chart{
		Name: "23a", Title: "Regular and fast Paxos, by number of processes",
		Conditions: asMany + ", all broadcast", X: byProcesses(numbers), Y: perSecond(),
	}
	for _, v := range []struct{ name, variant, other string }{
		{"fast (fall)", fast, "%s"}, {"regular (paxos)", regular, ""},
	} {
		c.Lines = append(c.Lines, Line{Name: v.name, variant: v.other, Points: of(numbers, func(n int) Point {
			return at(s, float64(n), simulated(v.variant, n, bench.AtAll),
				measured(v.variant, n, bench.AtAll))
		})})
	}
	return addLimit(s, c, "batches of at most 10")
}

// figure23b is fast Paxos by who broadcasts.
func figure23b(s Scale, numbers []int) []Chart {
	c := Chart{
		Name: "23b", Title: "Fast Paxos, by who broadcasts", Conditions: asMany,
		X: byProcesses(numbers), Y: perSecond(),
	}
	for _, who := range []struct {
		name string
		at   bench.At
	}{
		{"(i) the leader", bench.AtLeader},
		{"(ii) one other", bench.AtOther},
		{"(iii) all but the leader", bench.AtOthers},
		{"(iv) all", bench.AtAll},
	} {
		c.Lines = append(c.Lines, Line{
			Name: who.name, variant: who.name + ", %s", Points: of(numbers, func(n int) Point {
				return at(s, float64(n), simulated(fast, n, who.at), measured(fast, n, who.at))
			}),
		})
	}
	return addLimit(s, c, "batches of at most 10")
}

// addLimit says what only the models have.
func addLimit(s Scale, c Chart, what string) []Chart {
	if s == Paper {
		c.Conditions += ", " + what
	}
	return []Chart{c}
}

// modes are concurrent and consecutive instances.
func modes() []mode {
	return []mode{{"concurrent", threads}, {"consecutive", 1}}
}

type mode struct {
	name   string
	window uint64
}

// looking is what a launch takes for each message that waits, if it looks at all of them.
const looking = 20 * time.Microsecond

// figure24 is concurrent against consecutive instances, by how much is broadcast: a chart for each
// number of processes.
func figure24(s Scale) []Chart {
	var all []Chart
	numbers := []int{4, 8, 12, 20}
	if s == Machine {
		numbers = []int{3, 5, 7, 9}
	}
	for i, n := range numbers {
		name := "24" + string(rune('a'+i))
		if s == Machine {
			all = append(all, outstanding24(name, n))
			continue
		}
		c := burst24(name, fmt.Sprintf("Concurrent and consecutive instances, %d processes", n))
		c.Conditions += ", one message in each instance"
		for _, dashed := range []bool{false, true} {
			for tone, m := range modes() {
				l := Line{Name: m.name, variant: m.name + ", %s", Tone: tone + 1, Dashed: dashed}
				if dashed {
					l.Name, l.variant = m.name+", launch looks at all that waits", ""
				}
				l.Points = of(bursts(), func(b int) Point {
					set := simulated(fast, n, bench.AtAll)
					set.Window, set.Messages, set.Outstanding, set.Burst = m.window, 1, 0, b
					if dashed {
						set.Costs.Launch = looking
					}
					return at(s, float64(b), set, bench.Setting{})
				})
				c.Lines = append(c.Lines, l)
			}
		}
		all = append(all, c)
	}
	if s == Paper {
		all = append(all, batched24())
	}
	return all
}

// burst24 has all messages be broadcast at once.
func burst24(name, title string) Chart {
	return Chart{
		Name: name, Title: title, Conditions: "fast Paxos, all broadcast, 1 KB messages, all due at once",
		X: plot.Axis{Label: "messages broadcast", Log: true, Ticks: ticks(bursts())}, Y: perSecond(),
	}
}

func bursts() []int { return []int{20, 50, 100, 200, 500, 1000, 2000} }

// batched24 is what batches make of it.
func batched24() Chart {
	c := burst24("24e", "Concurrent and consecutive instances, in batches")
	c.Conditions += ", batches of at most 10"
	for i, n := range []int{4, 20} {
		for _, m := range modes() {
			name := fmt.Sprintf("%s, %d processes", m.name, n)
			c.Lines = append(c.Lines, Line{
				Name: name, variant: name + ", %s", Tone: i + 1, Dashed: m.window == 1,
				Points: of(bursts(), func(b int) Point {
					set := simulated(fast, n, bench.AtAll)
					set.Window, set.Outstanding, set.Burst = m.window, 0, b
					return at(Paper, float64(b), set, bench.Setting{})
				}),
			})
		}
	}
	return c
}

// outstanding24 has, on a real machine, as many messages be on their way: one alone would be over
// before it could be measured.
func outstanding24(name string, n int) Chart {
	c := Chart{
		Name: name, Title: fmt.Sprintf("Concurrent and consecutive instances, %d processes", n),
		Conditions: "fast Paxos, all broadcast, 1 KB messages; 16 instances at a time are concurrent",
		X:          plot.Axis{Label: "messages in flight at each process", Log: true},
		Y:          perSecond(),
	}
	loads := []int{1, 4, 16, 64, 256, 1024}
	c.X.Ticks = ticks(loads)
	for _, one := range []bool{false, true} {
		for tone, m := range modes() {
			l := Line{Name: m.name + ", batches", Tone: tone + 1, Dashed: one}
			if one {
				l.Name = m.name + ", one message in each"
			}
			l.variant = l.Name + ", %s"
			l.Points = of(loads, func(o int) Point {
				set := measured(fast, n, bench.AtAll)
				set.Outstanding, set.Window = o, 1
				if m.window > 1 {
					set.Window = 0 // The default.
				}
				if one {
					set.Batch = 1
				}
				return Point{X: float64(o), Measured: &set}
			})
			c.Lines = append(c.Lines, l)
		}
	}
	return c
}

// figure25 is what comes of a rate.
func figure25(s Scale) []Chart {
	if s == Machine {
		return []Chart{rates25(s, "25", "Throughput by rate", 0)}
	}
	return []Chart{
		rates25(s, "25a", "Throughput by rate", 0),
		rates25(s, "25b", "Throughput by rate, if launch looks at all that waits", looking),
	}
}

func rates25(s Scale, name, title string, launch time.Duration) Chart {
	c := Chart{
		Name: name, Title: title, Conditions: "fast Paxos, all broadcast, 1 KB messages",
		X: plot.Axis{Label: "broadcasts/s at each process"}, Y: perSecond(),
	}
	numbers, rates := []int{3, 5, 7, 9}, []float64{250, 500, 1000, 2000, 4000, 8000, 16000, 32000}
	if s == Paper {
		numbers, rates = []int{4, 5, 6, 7, 8, 9, 10}, []float64{1, 2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30}
		c.Conditions += ", one message in each instance"
	} else {
		c.X.Log, c.Y.Log, c.X.Ticks = true, true, rates
	}
	for _, n := range numbers {
		c.Lines = append(c.Lines, Line{
			Name: strconv.Itoa(n) + " processes", variant: strconv.Itoa(n) + " processes, %s",
			Points: of(rates, func(rate float64) Point {
				sim, host := simulated(fast, n, bench.AtAll), measured(fast, n, bench.AtAll)
				sim.Messages, sim.Outstanding, sim.Rate, sim.Costs.Launch = 1, 0, rate, launch
				host.Outstanding, host.Rate = 0, rate*float64(n)
				return at(s, rate, sim, host)
			}),
		})
	}
	return c
}

// figure26 is forced logs against none, batched or one message after the other.
func figure26(s Scale, numbers []int, batched bool) []Chart {
	c := Chart{
		Name: "26a", Title: "Forced logs and none, in batches", Conditions: "fast Paxos, " + asMany,
		X: byProcesses(numbers), Y: perSecond(),
	}
	if !batched {
		c.Name, c.Title = "26b", "Forced logs and none, one message after the other"
	}
	c.Conditions += ", all broadcast"
	for _, kind := range []struct {
		name, variant, other string
		needs                needs
	}{
		{"forced logs (fall)", fast, "forced logs (%s)", logs},
		{"the same, nothing forced", fast, "%s, nothing forced", nothing},
		{"no stable storage (winter+fall)", noDisk, "", nothing},
	} {
		l := Line{Name: kind.name, variant: kind.other, needs: kind.needs}
		l.Points = of(numbers, func(n int) Point {
			sim, host := simulated(kind.variant, n, bench.AtAll), measured(kind.variant, n, bench.AtAll)
			host.Fsync = kind.needs == logs
			if !host.Fsync {
				sim.Costs = sim.Costs.withoutForce()
			}
			if !batched {
				sim.Window, sim.Messages, host.Window, host.Batch = 1, 1, 1, 1
			}
			return at(s, float64(n), sim, host)
		})
		c.Lines = append(c.Lines, l)
	}
	if batched {
		return addLimit(s, c, "batches of at most 10")
	}
	return []Chart{c}
}

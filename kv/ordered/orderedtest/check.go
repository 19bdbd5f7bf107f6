package orderedtest

import (
	"fmt"
	"math/rand/v2"
	"strconv"

	"paxon/conformance"
	"paxon/internal/tooling/layers"
	"paxon/kv"
	"paxon/kv/ordered/internal/items"
)

// The properties, as package kv/kvtest names them.
const (
	Once     = "KE3 Once"
	Together = "KE9 Together"
	Pipeline = "KE11 Pipeline"
	// Ends says that each pipeline at a process that stays up ends in the end.
	Ends = "Changes end"
)

// Begin starts a pipeline at one process. It calls done later, unless the process crashes.
type Begin func(steps []kv.Step, done func([]kv.Outcome))

// Change wraps the Begin of each process. Nil leaves it as it is.
type Change func(Begin) Begin

// Check does the layer Seeds. It joins a *conformance.Failure for each property that does not hold.
func Check(change Change, a conformance.Assumptions) error {
	a = a.WithDefaults()
	report := layers.NewReport(a)
	if report.Begin(conformance.Seeds) {
		for seed := a.FirstSeed; seed < a.FirstSeed+uint64(a.Seeds) && !report.Over(); seed++ {
			f := hunt(change, a, seed)
			if f != nil {
				f.Layer, f.Replay = conformance.Seeds, fmt.Sprintf("seed %d", seed)
			}
			report.Add(f)
		}
	}
	return report.Err()
}

const (
	accounts  = 5
	clients   = 3   // At each process.
	busyMoves = 600 // Moves of a run with new pipelines and crashes.
	calmMoves = 100_000
)

// run is the clients of one random run, and what they have seen.
type run struct {
	*cluster
	change  Change
	waiting []bool       // By client: a pipeline is in flight.
	counted map[int]bool // The values of the key "count" that acknowledged steps have made.
	failure *conformance.Failure
}

func hunt(change Change, a conformance.Assumptions, seed uint64) *conformance.Failure {
	r := &run{change: change, waiting: make([]bool, a.Processes*clients), counted: map[int]bool{}}
	r.cluster = newCluster(rand.New(rand.NewPCG(seed, 0)), a.Processes, r.look)
	for range busyMoves {
		client := r.rand.IntN(len(r.waiting))
		p := client / clients
		switch n := r.rand.IntN(200); {
		case n == 0 && a.Crashes != 0:
			r.processes[p].restart()
			clear(r.waiting[p*clients:][:clients])
		case n < 40 && !r.waiting[client]:
			r.send(client)
		default:
			r.move()
		}
	}
	for moves := 0; r.failure == nil && r.unanswered() > 0; moves++ {
		if r.move(); moves == calmMoves {
			r.fail(Ends, "%d pipelines have no answer after %d moves", r.unanswered(), moves)
		}
	}
	return r.failure
}

func (r *run) unanswered() (n int) {
	for _, waits := range r.waiting {
		if waits {
			n++
		}
	}
	return n
}

func (r *run) fail(property, format string, args ...any) {
	if r.failure == nil {
		r.failure = &conformance.Failure{Property: property, Detail: fmt.Sprintf(format, args...)}
	}
}

func number(item kv.Item) int {
	n, _ := strconv.Atoi(string(item.Value)) // 0 if there is no item.
	return n
}

// adding is a step that adds an amount to each key. A key at 0 is deleted. The result is the first key's sum.
func adding(keys []string, amounts ...int) kv.Step {
	return kv.Step{Keys: keys, Change: func(all []kv.Item) ([]kv.Item, any) {
		for i, item := range all {
			sum := number(item) + amounts[i]
			all[i] = kv.Item{Exists: sum != 0, Value: []byte(strconv.Itoa(sum))}
		}
		return all, number(all[0])
	}}
}

func key(name string, i int) string { return name + strconv.Itoa(i) }

// send begins a transfer, or a pipeline whose first step has conflicts and whose second step has none.
func (r *run) send(client int) {
	from, amount := r.rand.IntN(accounts), 1+r.rand.IntN(3)
	to := (from + 1 + r.rand.IntN(accounts-1)) % accounts
	steps := []kv.Step{adding([]string{key("account", from), key("account", to)}, -amount, amount)}
	counts := r.rand.IntN(2) == 0
	if counts {
		steps = []kv.Step{
			adding([]string{"count"}, 1), adding([]string{key("flag", client)}, 1),
		}
	}
	begin := Begin(r.processes[client/clients].begin)
	if r.change != nil {
		begin = r.change(begin)
	}
	r.waiting[client] = true
	begin(steps, func(outcomes []kv.Outcome) {
		r.waiting[client] = false
		if n, _ := outcomes[0].Result.(int); counts {
			if r.counted[n] {
				r.fail(Once, "two changes have counted to %d", n)
			}
			r.counted[n] = true
		}
	})
}

// look checks a state that a replica has reached.
func (r *run) look(s *items.State) {
	sum, flags := 0, 0
	for i := range accounts {
		sum += number(s.Get(key("account", i)))
	}
	for client := range r.waiting {
		flags += number(s.Get(key("flag", client)))
	}
	if sum != 0 {
		r.fail(Together, "the accounts have the sum %d, expected 0", sum)
	}
	if count := number(s.Get("count")); flags > count {
		r.fail(Pipeline, "%d second steps have taken effect, and only %d first ones", flags, count)
	}
}

package tabletest

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"paxon/conformance"
	"paxon/process"
	"paxon/seasons/table"
)

// A run has phases of some steps. Each phase draws who is paused, and which rows are late.
const (
	phases     = 30
	phaseSteps = 40
)

// run is a random run.
type run struct {
	stage
	random  *rand.Rand
	late    []int  // For each view, the percentage of loads before which nothing arrives.
	waits   []bool // For each process, whether leaders await it.
	payload byte   // Of the last entry.
}

// Random does the run of a seed. It has 1 to 5 processes, and rings of a few entries. The failure is nil if
// all properties hold.
func Random(change Change, seed uint64) (Marks, *conformance.Failure) {
	r := &run{random: rand.New(rand.NewPCG(seed, 0))}
	n := []int{3, 3, 3, 3, 3, 1, 2, 4, 5, 5}[r.random.IntN(10)]
	r.late, r.waits = make([]int, n*n), make([]bool, n)
	r.stage = stage{
		size: 10 + r.random.IntN(16<<r.random.IntN(5)), change: change, awaitsAll: r.oneIn(4),
		arrive: r.drawArrival, tear: r.drawTear,
		awaited: func(p process.ID) bool { return r.awaitsAll || r.waits[p-1] },
	}
	r.open(n)
	for range phases {
		r.phase()
	}
	if r.failure == nil {
		r.heal()
	}
	if r.failure != nil {
		r.failure.Layer, r.failure.Replay = conformance.Seeds, fmt.Sprintf("seed %d", seed)
	}
	return r.marks, r.failure
}

func (r *run) oneIn(n int) bool { return r.random.IntN(n) == 0 }

func (r *run) drawArrival(reader, owner, n int) int {
	switch {
	case r.random.IntN(100) < r.late[reader*len(r.all)+owner]:
		return 0
	case r.late[reader*len(r.all)+owner] == 0:
		return n - 1
	}
	return r.random.IntN(n)
}

// drawTear lets any range of the bytes come first.
func (r *run) drawTear(write Store) Store {
	from := r.random.IntN(len(write.Bytes))
	to := from + 1 + r.random.IntN(len(write.Bytes)-from)
	return Store{Offset: write.Offset + from, Bytes: write.Bytes[from:to]}
}

func (r *run) phase() {
	running := []int{r.random.IntN(len(r.all))}
	for p := range r.all {
		if r.waits[p] = r.oneIn(4); !r.oneIn(3) {
			running = append(running, p)
		}
	}
	for i := range r.late {
		r.late[i] = []int{0, 0, 0, 30, 70, 100}[r.random.IntN(6)]
	}
	elections, crashes := 8<<r.random.IntN(6), 2<<r.random.IntN(6)
	for i := 0; i < phaseSteps && r.failure == nil; i++ {
		p := running[r.random.IntN(len(running))]
		call := func(l *table.Log) { l.Poll() }
		switch {
		case r.oneIn(elections):
			call = (*table.Log).Lead
		case r.logs[p].Leads() && r.oneIn(2):
			call = r.drawAppend()
		}
		switch stores := r.step(p, call); {
		case r.oneIn(crashes):
			r.crash(p, stores[:r.random.IntN(len(stores)+1)])
		case r.oneIn(4):
			r.commit(p, stores)
			r.next(p)
		default:
			r.finish(p, stores, !r.oneIn(4))
		}
	}
}

// drawAppend draws some payloads. They are short as a rule, and may be empty or as long as possible.
func (r *run) drawAppend() func(l *table.Log) {
	payloads := make([][]byte, 1+r.random.IntN(3))
	for i := range payloads {
		most := table.MaxPayload(r.size)
		r.payload++
		payloads[i] = slices.Repeat([]byte{r.payload},
			min(most, []int{0, 1, 1, 1, 2, 3, most, r.random.IntN(most + 1)}[r.random.IntN(8)]))
	}
	return r.appending(payloads...)
}

// heal checks TB5. A minority stops for good, and its last stores may never arrive. One of the others leads,
// and fills its ring twice.
func (r *run) heal() {
	n := len(r.all)
	correct := r.random.Perm(n)
	if !r.awaitsAll {
		correct = correct[:process.Majority(n)+r.random.IntN(n-process.Majority(n)+1)]
	}
	for i := range r.late {
		r.late[i] = 100
	}
	for p := range n {
		r.waits[p] = r.waits[p] && slices.Contains(correct, p)
	}
	leader := &r.logs[correct[0]]
	goal := leader.Held() + table.Position(2*r.size)
	lags := func(p int) bool { return r.logs[p].Cursor() < max(goal, leader.Held()) }
	for round := 0; slices.ContainsFunc(correct, lags) && r.failure == nil; round++ {
		if round > 10*r.size+int(goal) {
			r.fail(Progress, "%v leads, and the processes %v stand still below %d",
				r.all[correct[0]], correct, goal)
		}
		r.commit(correct[0], r.step(correct[0], (*table.Log).Lead))
		if leader.Held() < goal {
			r.commit(correct[0], r.step(correct[0], r.drawAppend()))
		}
		for _, p := range correct {
			r.finish(p, r.step(p, func(l *table.Log) { l.Poll() }), true)
			r.flush(p)
		}
	}
}

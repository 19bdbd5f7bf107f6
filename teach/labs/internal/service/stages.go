package service

import (
	"time"

	"paxon/teach/labs/internal/logbook"
	"paxon/teach/labs/kit"
)

// The stages, as indices of Stages. Retries come before concurrency. In the other order, a store without any
// table of clients would get more points than one whose table has a small mistake.
const (
	calmRun = iota
	lostRequests
	lostReplies
	clientsAtOnce
	lateDuplicates
	failingServers
	freshReads
	snapshots
	boundedMemory
)

// Stage is a number of random runs with the same kinds of fault.
type Stage struct {
	Name   string
	Text   string // What happens in it.
	Points int
	runs   int
}

// Stages lists the stages in their order. Their points add up to 100.
func Stages() []Stage {
	return []Stage{
		{"Calm run", "The clients take turns. Between two calls, all servers may restart.", 10, 10},
		{"Lost requests", "Requests are lost.", 10, 10},
		{"Lost replies", "Replies are lost, too.", 15, 30},
		{"Clients at once", "The clients append at the same time.", 5, 60},
		{"Late duplicates", "Messages come late or twice, and proposals come late.", 10, 150},
		{"Failing servers", "Servers crash, are cut off, or lose proposals. One may never return.", 10, 125},
		{"Fresh reads", "Clients call Get while others append, and servers lag behind the log.", 15, 200},
		{"Snapshots", "Servers continue from snapshots, their own and those of others.", 15, 200},
		{"Bounded memory", "The runs are long. Memory must not grow with the calls.", 10, 11},
	}
}

// Parts are the constructors of a learner's server and client.
type Parts struct {
	NewServer func(kit.ServerHost) kit.Server
	NewClient func(kit.ClientHost) kit.Client
}

// Options are those of Parts.Judge. Both functions must be set.
type Options struct {
	Seed     uint64 // That of the first run of each stage.
	Explain  bool   // Look for a short run after a failure, and draw it.
	Progress func(stage string)
	Pulse    func() // Is called before each run.
}

// Outcome is what the stages have found.
type Outcome struct {
	Runs, Calls int
	Failure     *Failure // Nil if all stages have passed.
}

// Judge runs the stages up to the first that fails.
func (parts *Parts) Judge(o Options) (outcome Outcome) {
	for stage, s := range Stages() {
		o.Progress(s.Name)
		for n := range s.runs {
			o.Pulse()
			r := parts.play(planOf(stage, n, o.Seed))
			outcome.Runs++
			outcome.Calls += len(r.history.calls)
			if r.flaw != nil {
				outcome.Failure = parts.explain(r, o)
				return outcome
			}
		}
	}
	return outcome
}

// plan decides a run.
type plan struct {
	stage    int
	seed     uint64
	calls    []int         // How many each client makes.
	heals    time.Duration // No fault begins later.
	latest   time.Duration // The longest delay of a duplicate.
	wasted   int           // The percentage of proposals that are lost.
	echoes   bool          // The last client's first request comes again near the end.
	measured bool          // The run has no faults, its values stay empty, and its memory is judged.
	recorded bool          // The run keeps its events.
}

// planOf plans a run of a stage, by its number from 0.
func planOf(stage, n int, seed uint64) plan {
	p := plan{stage: stage, seed: seed + uint64(n), calls: []int{6, 6, 6}}
	p.heals, p.latest, p.wasted = 1500*time.Millisecond, 3*timeout, 10
	switch {
	case stage == failingServers && n >= 100: // Some mistakes need a lost proposal at each server.
		p.wasted = 60
	case stage < boundedMemory:
	case n == 0:
		p.calls, p.heals, p.measured = []int{400, 400, 400}, 0, true
	default: // A store must not save memory by forgetting a client, even one that has long been silent.
		p.calls, p.heals, p.latest = []int{100, 100, 10}, 10*time.Second, 10*time.Second
		p.echoes = true
	}
	return p
}

// explain repeats a failed run with a record of its events, and tells it or a shorter one.
func (parts *Parts) explain(failed *run, o Options) *Failure {
	defer logbook.Open()()
	p := failed.plan
	p.recorded = true
	o.Pulse()
	r := parts.play(p)
	if r.flaw == nil { // The parts are not deterministic. Under go test, nothing has checked their source.
		r = failed
	}
	if o.Explain && r.stage < boundedMemory {
		r = parts.shorter(r, o.Pulse)
	}
	return r.failure(o.Explain)
}

// shorter looks for a run of the same stage with the same kind of flaw, and with fewer events to show. It
// begins with the fewest calls, and ends when the best run is short enough.
func (parts *Parts) shorter(best *run, pulse func()) *run {
	const tries, enough = 200, 20
	if best.flaw.refused && best.sent > mostAtOnce {
		return best // A flood is slow to repeat.
	}
	p, fewest := best.plan, len(best.relevant())
	for _, calls := range [][]int{{1}, {2}, {1, 1}, {3}, {2, 2}, {3, 3}} {
		p.calls = calls
		for try := range tries {
			pulse()
			p.seed++
			r := parts.play(p)
			if r.flaw == nil || r.flaw.question != best.flaw.question {
				continue
			}
			events := len(r.relevant())
			if events < fewest {
				best, fewest = r, events
			}
			if r.flaw.stuck && fewest <= enough && try >= tries/10 { // Such runs are slow.
				return best
			}
		}
		if fewest <= enough && len(best.calls) <= len(calls) {
			break
		}
	}
	return best
}

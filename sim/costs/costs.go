package costs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/seasons"
	"paxon/sim"
)

// How long what is counted takes: 2.001 ms are two communication steps and one forced log.
const (
	step  = time.Millisecond
	force = time.Microsecond
	read  = time.Nanosecond
)

// Config says what is counted.
type Config struct {
	Variant   seasons.Variant
	Processes int // At least 1.
	// Window is W, the number of instances that the leader may have open, at least 1. As many messages are in
	// flight all the time, each in an instance of its own.
	Window uint64
	// InFlight is another number of messages in flight, 0 for Window. It is for variants that spend several
	// instances on one message.
	InFlight int
	// Leader says whether the leader broadcasts, or the follower with the highest id. With roles that is
	// the last client. Its Delivery ends with the response, and Elsewhere at the learners.
	Leader bool
}

// Path is what comes one after another between two events.
type Path struct {
	Steps  int `json:"steps"`      // Communication steps: messages that wait for each other.
	Forced int `json:"forcedLogs"` // Forced logs that wait for each other, or for a message.
	Reads  int `json:"diskReads"`  // Reads of shared disks that do.
}

// Costs are what a delivered message costs. Each has a decision of its own. Instances that deliver nothing
// add only to Messages and Forced.
type Costs struct {
	Decision  Path `json:"decision"`  // From a propose to its return, at the leader. Zero if none returns.
	Delivery  Path `json:"delivery"`  // From the broadcast to the delivery, at the process that broadcasts.
	Elsewhere Path `json:"elsewhere"` // From the broadcast to the last delivery, wherever that is.
	// Messages and Forced are all that are sent and forced for one message, FORWARD and
	// DECISION included, by whichever process.
	Messages float64 `json:"messages"`
	Forced   float64 `json:"forcedLogs"`
	// Stable is from the broadcast to Host.Stable at the same process, if that comes before the delivery.
	Stable Path `json:"stable,omitzero"`
}

// Phases of a run.
const (
	settleTime = 500 * time.Millisecond // Until a leader is elected, and its first instances over.
	quietTime  = 500 * time.Millisecond // Until nothing is under way any more.
	counted    = 40                     // Messages that are counted.
)

// Count runs a composition in a stable period, and counts. The error says what made that
// impossible: no leader, a property that is violated, or messages that do not all cost the same.
func Count(c Config) (Costs, error) {
	steps, forces := counter{}, counter{shift: step - force}
	if err := cmp.Or(observe(c, &steps), observe(c, &forces)); err != nil {
		return Costs{}, err
	}
	return steps.costs(&forces)
}

// observe makes one run.
func observe(c Config, count *counter) error {
	count.reset()
	w := sim.NewWorld(c.Processes, count)
	w.Trace = sim.TraceTo(count.event)
	m := sim.NewMonitor(w)
	w.Build = m.Build(traceStable(share(c.Variant, w, count.prompt), w), options(c))
	settle(w)
	r := &run{world: w, monitor: m, broadcaster: broadcaster(w, c.Variant.Roles, c.Leader)}
	// The first messages are for a leader that has to find out where it is.
	inFlight := cmp.Or(c.InFlight, int(c.Window))
	r.load(inFlight, 2*int(c.Window))
	w.Until(w.Now() + quietTime)
	count.reset()
	r.load(inFlight, counted)
	w.Until(w.Now() + quietTime)
	if r.refused != nil {
		return r.refused
	}
	if m.Demand(); m.Violation() != nil {
		return m.Violation()
	}
	return count.match()
}

// broadcaster is the elected leader, or else the last client that does not lead.
func broadcaster(w *sim.World, roles *seasons.Roles, leads bool) process.ID {
	leader := roles.ProposersOf(w.All())[0]
	if p, elected := w.Host(leader).Actor().(*seasons.Process).Leader(); elected {
		leader = p
	}
	for _, p := range slices.Backward(slices.Sorted(slices.Values(roles.ClientsOf(w.All())))) {
		if !leads && p != leader {
			return p
		}
	}
	return leader
}

// String is such as "2 steps, 1 force".
func (p Path) String() string {
	var parts []string
	add := func(n int, what string) {
		switch {
		case n == 1:
			parts = append(parts, "1 "+what)
		case n > 0:
			parts = append(parts, fmt.Sprintf("%d %ss", n, what))
		}
	}
	add(p.Steps, "step")
	add(p.Forced, "force")
	add(p.Reads, "read")
	return strings.Join(parts, ", ")
}

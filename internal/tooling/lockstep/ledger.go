package lockstep

import (
	"fmt"
	"slices"
	"time"

	"paxon/process"
	"paxon/sim"
)

// The properties of the log, and the demand on the program itself.
const (
	Agreement    = "Agreement"
	NoDuplicates = "No duplicates"
	NoInvention  = "Nothing invented"
	Durability   = "Durability"
	Delivery     = "Delivery"
	Conduct      = "Conduct"
)

// Bound is the time after the faults within which Delivery must hold.
const Bound = 5 * time.Second

// Promises has a sentence for each property.
func Promises() map[string]string {
	return map[string]string{
		Agreement:    "No two processes deliver different values in one position.",
		NoDuplicates: "A value has one position in the log.",
		NoInvention:  "Each delivered value was requested.",
		Durability:   "A delivered value keeps its position, whichever processes restart.",
		Delivery: "Within 5 s after the faults end, each running process delivers all that any has " +
			"delivered, and each request whose process has not crashed since.",
		Conduct: "The program answers each event, within its limits.",
	}
}

// Ledger knows what was requested and delivered.
type Ledger struct {
	up        func(p process.ID) bool
	delivered []int // By ID − 1, since the last start.
	requests  []string
	takers    []process.ID // By request. It is 0 once that process has restarted.
	log       []entry
}

// entry is the first delivery in a position.
type entry struct {
	value     string
	by        process.ID
	at        time.Duration
	restarted bool // Some process has restarted since.
}

// NewLedger makes the ledger of so many processes.
func NewLedger(processes int, up func(p process.ID) bool) *Ledger {
	return &Ledger{up: up, delivered: make([]int, processes)}
}

// Len is the length of the longest log so far.
func (l *Ledger) Len() int { return len(l.log) }

// Requests is the number of requests so far.
func (l *Ledger) Requests() int { return len(l.requests) }

// Pending counts the requests that a process has got in its present life, and that no process has delivered.
func (l *Ledger) Pending(p process.ID) (count int) {
	for n, taker := range l.takers {
		if taker == p && l.position(l.requests[n]) < 0 {
			count++
		}
	}
	return count
}

// Start notes that a process begins with an empty memory.
func (l *Ledger) Start(p process.ID) {
	l.delivered[p-1] = 0
	for n := range l.takers {
		if l.takers[n] == p {
			l.takers[n] = 0
		}
	}
	for n := range l.log {
		l.log[n].restarted = true
	}
}

// Request notes that a process has got a new value.
func (l *Ledger) Request(p process.ID, value string) {
	l.requests, l.takers = append(l.requests, value), append(l.takers, p)
}

// Deliver notes the next delivery of a process, unless that violates a property.
func (l *Ledger) Deliver(p process.ID, value string, at time.Duration) *sim.Violation {
	n := l.delivered[p-1]
	did := fmt.Sprintf("%v delivers %.40q in position %d", p, value, n+1)
	switch earlier := l.position(value); {
	case !slices.Contains(l.requests, value):
		return violation(NoInvention, "%s, and no request had that value", did)
	case earlier >= 0 && earlier < n:
		return violation(NoDuplicates, "%s, and has delivered it in position %d already", did, earlier+1)
	case n == len(l.log):
		l.log = append(l.log, entry{value: value, by: p, at: at})
	case earlier != n:
		property, e := Agreement, l.log[n]
		if l.forgotten(n) {
			property = Durability
		}
		return violation(property, "%s, where %v has delivered %q at %v", did, e.by, e.value, e.at)
	}
	l.delivered[p-1]++
	return nil
}

// Owed is the violation that there would be if the run ended now, or nil.
func (l *Ledger) Owed() *sim.Violation {
	for i, n := range l.delivered {
		if p := process.ID(i + 1); l.up(p) && n < len(l.log) {
			e := l.log[n]
			if l.forgotten(n) {
				return violation(Durability, "%v has delivered %q in position %d at %v, and has "+
					"crashed since. No process has delivered that value in its present life",
					e.by, e.value, n+1, e.at)
			}
			return violation(Delivery, "%v lacks %q, which %v has delivered in position %d at %v",
				p, e.value, e.by, n+1, e.at)
		}
	}
	for n, p := range l.takers {
		if p != 0 && l.up(p) && l.position(l.requests[n]) < 0 {
			return violation(Delivery, "no process delivers the request %q of %v", l.requests[n], p)
		}
	}
	return nil
}

func (l *Ledger) position(value string) int {
	return slices.IndexFunc(l.log, func(e entry) bool { return e.value == value })
}

// forgotten says whether restarts have left no running process that has delivered an entry.
func (l *Ledger) forgotten(n int) bool {
	for i, count := range l.delivered {
		if count > n && l.up(process.ID(i+1)) {
			return false
		}
	}
	return l.log[n].restarted
}

func violation(property, format string, args ...any) *sim.Violation {
	return &sim.Violation{Property: property, Detail: fmt.Sprintf(format, args...)}
}

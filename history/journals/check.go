package journals

import (
	"cmp"
	"fmt"
	"math"
	"sort"
	"time"

	"paxon/history"
)

// never is the time of an event that has not happened.
const never = math.MaxInt64

// command is all calls with one value.
type command struct {
	first  *Operation // The earliest call that may have had an effect.
	known  int64      // The time of the earliest answer that it took effect.
	length int        // Of the journal that ends with it, 0 if it is in none.
}

// judge is a history with its indexes.
type judge struct {
	History
	commands map[string]*command
	states   []State // By length.
}

func newJudge(h History) judge {
	j := judge{h, map[string]*command{}, []State{{}}}
	for i, o := range h.Operations {
		if o.Kind != Do || o.Outcome == NoEffect {
			continue
		}
		c := cmp.Or(j.commands[o.Value], &command{known: never})
		j.commands[o.Value] = c
		if c.first == nil || o.Call < c.first.Call {
			c.first = &h.Operations[i]
		}
		if o.Outcome != Unknown {
			c.known = min(c.known, o.Return)
		}
	}
	for i, e := range h.Final {
		j.states = append(j.states, j.states[i].Append(e))
		if c := j.commands[e.Value]; c != nil && c.length == 0 {
			c.length = i + 1
		}
	}
	return j
}

// Check judges a history. The reason of a violation begins with the name of the property. The timeout limits
// the search for SM3; 0 is no limit. An empty history is OK: Result.Counts tells how much was checked.
func Check(h History, timeout time.Duration) history.Result {
	j := newJudge(h)
	r := history.Result{Verdict: history.Violation, Counts: j.counts()}
	for _, check := range []func() string{j.entries, j.agreed, j.fenced, j.jobs, j.results, j.same} {
		if r.Reason = check(); r.Reason != "" {
			return r
		}
	}
	r.Verdict, r.Reason = j.latest(timeout)
	return r
}

// entries checks that each entry has a command of its own.
func (j judge) entries() (reason string) {
	for i, e := range j.Final {
		switch c := j.commands[e.Value]; {
		case c == nil:
			return fmt.Sprintf("SM2 Once: %q took effect at %v: expected no effect, by the calls' answers",
				e.Value, e.At)
		case c.length != i+1:
			return fmt.Sprintf("SM2 Once: %q took effect at %v and at %v: expected one effect",
				e.Value, j.Final[c.length-1].At, e.At)
		case i > 0 && !j.Final[i-1].At.Less(e.At):
			return fmt.Sprintf("SM1 Same: %v was applied after %v: expected the order of the positions",
				e.At, j.Final[i-1].At)
		}
	}
	return ""
}

// results checks that each acknowledged command has an entry, and one result.
func (j judge) results() (reason string) {
	earlier := map[string]Operation{}
	for _, o := range j.Operations {
		if o.Kind != Do || o.Outcome == Unknown || o.Outcome == NoEffect {
			continue
		}
		if j.commands[o.Value].length == 0 {
			return fmt.Sprintf("SM2 Once: %v: expected it in the final journal, which lacks it", o)
		}
		if o.Outcome == Gone {
			continue
		}
		if e, ok := earlier[o.Value]; ok && (e.State != o.State || e.At != o.At) {
			return fmt.Sprintf("SM2 Once: %v: expected the result of %v", o, e)
		}
		earlier[o.Value] = o
	}
	return ""
}

// same compares each answer with the final journal.
func (j judge) same() (reason string) {
	for _, o := range j.Operations {
		if o.Outcome != Done {
			continue
		}
		want := o
		switch o.Kind {
		case Do:
			length := j.commands[o.Value].length
			want.State, want.At = j.states[length], j.Final[length-1].At
		case Read:
			want.State = j.states[min(max(o.State.Length, 0), len(j.Final))]
		case View:
			length := sort.Search(len(j.Final), func(i int) bool { return o.At.Less(j.Final[i].At) })
			want.State = j.states[length]
		}
		if want != o {
			return fmt.Sprintf("%s: %v: expected, by the final journal, %v", Sameness(o.Restored), o, want)
		}
	}
	return ""
}

// Sameness names the property that a replica with a different state violates.
func Sameness(restored bool) string {
	if restored {
		return "SM4 Image"
	}
	return "SM1 Same"
}

func (j judge) counts() history.Counts {
	counts := history.Counts{Messages: len(j.commands)}
	for _, o := range j.Operations {
		if o.Kind == Do {
			counts.Calls++
		} else if o.Kind == Read && o.Outcome == Done {
			counts.Reads++
		}
	}
	for _, c := range j.commands {
		if c.known == never {
			counts.Unknown++
			counts.UnknownSeen += min(c.length, 1)
		}
	}
	return counts
}

package changes

import (
	"slices"
	"strconv"
	"strings"

	"paxon/caspaxos"
	"paxon/caspaxos/caspaxostest"
	"paxon/history/keys"
	"paxon/process"
	"paxon/register"
)

// The words for a key without a value, and for the state that a deletion writes.
const (
	nothing   = "nothing"
	tombstone = "tombstone"
)

// way is the numbers of the calls that have made a state, since the key last had no value.
type way []int

// wayOf reads the way from a value that the change function of a caspaxostest.Call has made.
func wayOf(value string) (w way) {
	for _, word := range (caspaxostest.Sight{Value: value}).Way() {
		number, _ := strconv.Atoi(word) // That function writes only numbers.
		w = append(w, number)
	}
	return w
}

// extends says whether a way begins with another one.
func (w way) extends(other way) bool {
	return len(w) >= len(other) && slices.Equal(w[:len(other)], other)
}

// sharesRoot says whether two ways begin with the same call.
func (w way) sharesRoot(other way) bool { return len(w) > 0 && len(other) > 0 && w[0] == other[0] }

// call is a call of the key, and what came of it.
type call struct {
	caspaxostest.Call
	at      process.ID
	payload string
	after   int // So many answers came before the call.

	prepared bool             // It has sent a prepare.
	attempts []register.Round // The rounds of its accepts.
	doubted  []register.Round // Those of them whose fate only a mark can tell.
	deleted  []way            // Of each state to which a deletion was applied.

	answer  int  // The place of its answer among all, from 1; 0 for none.
	exists  bool // The answer is a value.
	changed bool // The answer says that the call has changed the state.
	way     way  // Of the answer. That of a deletion is the way of the deleted state, and the deletion.
}

// request is such as "append X".
func (c *call) request() string { return strings.TrimSpace(c.Kind.String() + " " + c.payload) }

// markedIn finds the one among some attempts whose mark a state has.
func markedIn(v register.Value, attempts []register.Round) (attempt register.Round, found bool) {
	s, _ := caspaxos.Decode(v) // Only proposers write the register, so it holds a state.
	for _, k := range attempts {
		if s.Mark(k.Process) == k.Incarnation {
			return k, true
		}
	}
	return register.Round{}, false
}

// precedes says whether a call was answered before another one began.
func (c *call) precedes(other *call) bool { return c.answer <= other.after }

// calls has all calls of a run.
type calls struct {
	all      []*call // By their numbers, from 1.
	answered []*call // In the order of their answers.
}

func (cs *calls) begin(at process.ID, kind keys.Kind, payload string) *call {
	c := &call{at: at, payload: payload, after: len(cs.answered)}
	c.Call = caspaxostest.Call{Number: len(cs.all) + 1, Key: key, Kind: kind}
	cs.all = append(cs.all, c)
	return c
}

func (cs *calls) end(c *call, answer caspaxostest.Sight) {
	cs.answered = append(cs.answered, c)
	c.answer = len(cs.answered)
	c.exists, c.changed, c.way = answer.Exists, answer.Result, wayOf(answer.Value)
	if c.changed && len(c.deleted) > 0 {
		c.way = slices.Concat(c.deleted[len(c.deleted)-1], way{c.Number})
	}
}

// last is the latest call at a process, nil if there is none.
func (cs *calls) last(p process.ID) *call {
	for _, c := range slices.Backward(cs.all) {
		if c.at == p {
			return c
		}
	}
	return nil
}

// letters is the value at the end of a way, as the payloads of its calls.
func (cs *calls) letters(w way) (all []string) {
	for _, number := range w {
		c := cs.all[number-1]
		if c.Kind != keys.Append {
			all = nil
		}
		if c.Kind != keys.Delete {
			all = append(all, c.payload)
		}
	}
	return all
}

// tokens shows what a register of the key holds. It is nil for ⊥.
func (cs *calls) tokens(v register.Value) []string {
	s, _ := caspaxos.Decode(v) // Only proposers write the register, so it holds a state.
	return cs.tokensOf(s)
}

func (cs *calls) tokensOf(s caspaxos.State) []string {
	if s.Version > 0 && !s.Exists {
		return []string{tombstone}
	}
	return cs.letters(wayOf(string(s.Value)))
}

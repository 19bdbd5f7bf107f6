package journals

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/history"
	"paxon/tob"
)

// The operations of the legal history.
const (
	doA = iota
	retryA
	unknownB
	readA
	readB
	lostC
	viewA
	goneA
)

// legal has one call after the other. Command b takes effect after its call has ended, and c never.
func legal() History {
	a := Entry{At: tob.Position{Instance: 2}, Value: "a", Time: 10, Version: 1, Term: 2}
	b := Entry{At: tob.Position{Instance: 5}, Value: "b", Time: 10, Version: 2, Term: 3}
	first := Answer{Outcome: Done, State: State{}.Append(a), At: a.At, Job: Job{Term: 2}}
	h := History{Final: []Entry{a, b}, Operations: []Operation{
		doA:      {Kind: Do, Value: "a", InTerm: true, Answer: first},
		retryA:   {Kind: Do, Value: "a", Answer: first},
		unknownB: {Kind: Do, Value: "b", InTerm: true, Answer: Answer{Outcome: Unknown}},
		readA:    {Kind: Read, Answer: first},
		readB:    {Kind: Read, Answer: Answer{Outcome: Done, State: first.State.Append(b)}},
		lostC:    {Kind: Do, Value: "c", Answer: Answer{Outcome: Unknown}},
		viewA:    {Kind: View, Answer: first},
		goneA:    {Kind: Do, Value: "a", Answer: Answer{Outcome: Gone}},
	}}
	for i := range h.Operations {
		h.Operations[i].Call, h.Operations[i].Return = int64(10*i), int64(10*i+5)
	}
	return h
}

func TestLegal(t *testing.T) {
	counts := history.Counts{Messages: 3, Calls: 5, Reads: 2, Unknown: 2, UnknownSeen: 1}
	require.Equal(t, history.Result{Verdict: history.OK, Counts: counts}, Check(legal(), 0))
	require.Equal(t, history.Undecided, Check(legal(), time.Nanosecond).Verdict)
}

func TestViolations(t *testing.T) {
	for want, spoil := range map[string]func(o []Operation, final []Entry){
		"SM1 Same: .* read":      func(o []Operation, _ []Entry) { o[readA].State.Sum++ },
		"SM1 Same: .* 3 entries": func(o []Operation, _ []Entry) { o[readB].State.Length++ },
		"SM1 Same: .* view":      func(o []Operation, f []Entry) { o[viewA].At = f[1].At },
		"SM1 Same: .* do": func(o []Operation, f []Entry) {
			o[doA].At, o[retryA].At = f[1].At, f[1].At
		},
		"SM1 Same: .* positions":    func(_ []Operation, f []Entry) { f[1].At = f[0].At },
		"SM2 Once: .* one effect":   func(_ []Operation, f []Entry) { f[1].Value = "a" },
		"SM2 Once: .* no effect":    func(o []Operation, _ []Entry) { o[unknownB].Outcome = NoEffect },
		"SM2 Once: .* lacks it":     func(o []Operation, _ []Entry) { o[lostC].Outcome = Gone },
		"SM2 Once: .* result of":    func(o []Operation, _ []Entry) { o[retryA].State.Sum++ },
		"SM3 Latest: .*not.* 0 ent": func(o []Operation, _ []Entry) { o[readA].State = State{} },
		"SM3 Latest: .*not.* 1 ent": func(o []Operation, _ []Entry) { o[viewA].Kind = Read },
		"SM3 Latest: .*not.* 2 ent": func(o []Operation, _ []Entry) { o[unknownB].Call = 100 },
		"SM1 Same: .* do .* at 2/0": func(_ []Operation, f []Entry) { f[0].Time-- },
		"SM6 Fenced: .* in term 0":  func(_ []Operation, f []Entry) { f[1].Term = 0 },
		"SM6 Fenced: .* in term 1":  func(_ []Operation, f []Entry) { f[0].Term = 1 },
		"SM6 Fenced: .* in term 3":  func(o []Operation, _ []Entry) { o[unknownB].InTerm = false },
		"SM6 Fenced: .* ended term": func(_ []Operation, f []Entry) { f[1].Term = 1 },
		"SM6 Fenced: .* one in a":   func(o []Operation, _ []Entry) { o[viewA].Job.Began++ },
		"SM6 Fenced: .* one process": func(o []Operation, _ []Entry) {
			o[readB].Job, o[readB].Process = Job{Term: 2, Leader: true}, 9
		},
		"SM6 Fenced: .* 5 without": func(o []Operation, _ []Entry) {
			o[readB].Job = Job{Term: 5, Saw: 1, Leader: true}
		},
		"SM6 Fenced: .* 4 without": func(o []Operation, _ []Entry) { o[readB].Job = Job{Term: 4, Saw: 1} },
		"SM7 Agreed: .*Time:9":     func(_ []Operation, f []Entry) { f[1].Time = 9 },
		"SM7 Agreed: .*Version:0":  func(_ []Operation, f []Entry) { f[1].Version = 0 },
		"SM4 Image: ": func(o []Operation, _ []Entry) {
			o[viewA].State, o[viewA].Restored = State{}, true
		},
	} {
		h := legal()
		spoil(h.Operations, h.Final)
		r := Check(h, 0)
		require.Equal(t, history.Violation, r.Verdict, want)
		require.Regexp(t, "^"+want, r.Reason)
		var picture strings.Builder
		require.NoError(t, Draw(&picture, h, 0))
		require.Contains(t, picture.String(), "entries with the sum")
	}
}

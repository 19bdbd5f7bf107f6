package tell_test

import (
	"bytes"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/flawed"
	"paxon/sim"
	"paxon/sim/tell"
)

// violations gives the traces of the first runs in which a broken composition fails.
// A plain run goes on until an instance has two values.
func violations(t *testing.T, name string, plain bool, most int) (traces [][]sim.TraceEvent) {
	t.Helper()
	flaw, err := flawed.ByName(name)
	require.NoError(t, err)
	c := flaw.Config()
	if plain {
		c.Until = (*sim.Violation).Plain
	}
	for seed := uint64(0); seed < flaw.Seeds && len(traces) < most; seed++ {
		if sim.Run(c, seed, nil).Violation == nil {
			continue
		}
		var out bytes.Buffer
		sim.Run(c, seed, sim.NewTrace(&out))
		var trace []sim.TraceEvent
		for e, err := range sim.ReadTrace(&out, name) {
			require.NoError(t, err)
			trace = append(trace, e)
		}
		traces = append(traces, trace)
	}
	require.NotEmpty(t, traces,
		"raise the Seeds of %s, as go test -tags long ./internal/killboard/flawed says", name)
	return traces
}

// frequent says whether a composition fails within the first few runs.
func frequent(name string) bool { return name == "minority" || name == "read-ignored" }

func TestWhyOfFrequentFlaws(t *testing.T) { namesMistakes(t, frequent) }

// The reason names the mistake of each composition, in random runs with all their other faults.
func namesMistakes(t *testing.T, chosen func(name string) bool) {
	t.Helper()
	for _, c := range []struct{ name, says, cause string }{
		{"ack-before-force", "was on disk, and restarted without it", "crashes"},
		{"promise-lost", "It crashed, restarted, and still sent ack", "sends ack"},
		{"minority", "do not intersect", "has read|has written"},
		{"half", "do not intersect", "has read|has written"},
		{"read-ignored", "but ignored that and wrote", "writes"},
		{"rounds-restart", "belongs to its run before the crash", "reads|proposes"},
		{"accepted-in-any-round", "accepted in the lower round", "receives DECISION"},
		{"own-copy-not-forced", "did not wait for its own copy", "crashes"},
		{"winter-answers", "only in memory", "sends ack"},
	} {
		if !chosen(c.name) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			for _, trace := range append(violations(t, c.name, false, 2), violations(t, c.name, true, 2)...) {
				r := tell.Why(trace)
				if assert.Contains(t, r.Text, c.says) {
					assert.Regexp(t, c.cause, tell.Sentence(trace[r.Cause]))
				}
				assert.NotContains(t, r.Text, `\x`)
			}
		})
	}
}

// An answer that its receiver ignores is no part of a quorum. Winter's runs have such answers.
func TestWhyWithIgnoredAnswers(t *testing.T) {
	for _, trace := range violations(t, "winter-answers", false, 12) {
		assert.Contains(t, tell.Why(trace).Text, "only in memory")
	}
}

// A trace may lack its beginning, or all events of a kind.
func TestWhyOfParts(t *testing.T) {
	require.Equal(t, tell.Reason{Cause: -1}, tell.Why(nil))
	trace := violations(t, "ack-before-force", true, 1)[0]
	require.Positive(t, tell.About(trace))
	for _, kind := range []string{"send", "receive", "invoke", "return", "put", "crash", "violation"} {
		part := slices.DeleteFunc(slices.Clone(trace), func(e sim.TraceEvent) bool { return e.Event == kind })
		for ; len(part) > 0; part = part[len(part)/8+1:] {
			require.Less(t, tell.Why(part).Cause, len(part))
		}
	}
}

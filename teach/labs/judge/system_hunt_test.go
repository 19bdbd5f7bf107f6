//go:build hunt

package judge_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/teach/labs"
)

// TestSystemsWithARightCopy judges lab 10 with the solutions, and with a wrong propose or election.
func TestSystemsWithARightCopy(t *testing.T) {
	p := &program{dir: t.TempDir(), packages: map[string]string{}}
	panicking := answer{lab: 3, name: "panics at a real line", changes: with(
		"value := v", `value := v; if string(v) == "p2.1.1 line 2" { panic("boom") }`)}
	for _, l := range labs.All()[9].Parts() {
		files, err := l.Files()
		require.NoError(t, err)
		p.add(t, l, "skeleton", string(files[l.File]))
		p.add(t, l, "solution", solution(t, l))
	}
	for _, a := range append([]answer{panicking}, wrong...) {
		if a.lab == 3 || a.lab == 5 {
			p.add(t, labs.All()[a.lab-1], a.name, a.source(t))
		}
	}
	t.Run("lab10/solution", func(t *testing.T) {
		part := p.addSystem("")
		t.Parallel()
		j := p.judge(t, part)
		assert.Regexp(t, `agreed on [1-9]\d slots in 6 trials, under [1-9]\d kills`, j.Verdict.Text)
		assert.Equal(t, 100, points(j.Result, 10))
	})
	p.judgeSystems(t,
		system{
			"lab3/read ignored", "Calm run",
			"different lines in one slot.*your propose.*its read has returned",
		},
		system{
			"lab5/no suspicion", "Leader killed", "is not in the log of p2.*your election.*still trusts p1",
		},
		system{"lab5/skeleton", "Calm run", "p1 has no leader.*your election"},
		system{
			"lab3/panics at a real line", sim.NoPanic,
			`ends with the words "panic: boom".*propose.go:\d+: in`,
		},
	)
	p.build(t)
}

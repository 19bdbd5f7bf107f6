package project

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/lockstep"
	"paxon/teach/labs/judge"
)

func firstStage(t *testing.T, commands string, timeout time.Duration) (judge.Result, error) {
	t.Helper()
	p, err := Prepare(t.Context(), map[string][]byte{
		CommandsFile: []byte(commands), "foreign": []byte("#!/no/such/tool\n"),
	}, t.TempDir(), 1<<30)
	if err != nil {
		return judge.Result{}, err
	}
	e := Exam{Program: p, Stage: 1, Seed: 1, Grade: true, Timeout: timeout, Workers: 1}
	e.Progress = func(string) {}
	return e.Judge(t.Context())
}

func TestTroubleIsNoVerdict(t *testing.T) {
	for commands, want := range map[string]string{
		"run: no-such-tool":                    "no-such-tool is not installed",
		"run: /no/such/tool":                   "/no/such/tool is not installed",
		"run: ./foreign":                       "its interpreter",
		"run: sh -c no-such-tool":              "no-such-tool",
		"run: sh -c 'kill -9 $$'":              "killed from outside",
		"build: no-such-tool\nrun: true":       "no-such-tool is not installed",
		"build: sh -c no-such-tool\nrun: true": "no-such-tool",

		"build: sh -c 'echo make: [all] Error 127; exit 2'\nrun: true":  "lacks a tool",
		"build: sh -c 'echo No space left on device; false'\nrun: true": "disk space",
	} {
		_, err := firstStage(t, commands, 0)
		trouble, _ := errors.AsType[Trouble](err)
		assert.Contains(t, trouble, want, "%s: %v", commands, err)
	}
	_, err := firstStage(t, "run: sleep 3600", time.Millisecond)
	assert.ErrorIs(t, err, Trouble("stage 1 has not finished within 1ms: raise --timeout, or leave it out"))
}

func TestAFaultOfTheProgramIsAVerdict(t *testing.T) {
	for commands, want := range map[string]string{
		"run: ./none": "cannot start", "run: foreign": "cannot start", "run: false": "ends by itself",
	} {
		r, err := firstStage(t, commands, 0)
		require.NoError(t, err, commands)
		assert.Contains(t, r.Verdict.Text, want, commands)
	}
	_, err := firstStage(t, "build: sh -c 'echo make: [all] Error 1; exit 2'\nrun: true", 0)
	assert.ErrorAs(t, err, new(*Refusal))
}

// The event is larger than a pipe.
func TestALargeEvent(t *testing.T) {
	ask := func(patience time.Duration, script string) error {
		p := Program{Command: []string{"sh", "-c", script}, Memory: 1 << 30, Patience: patience}
		i, err := p.start(t.Context(), true)
		require.NoError(t, err)
		defer i.kill()
		_, err = i.ask(lockstep.Event{Step: 1, Kind: lockstep.Request, Value: strings.Repeat("x", 1<<20)})
		return err
	}
	require.NoError(t, ask(time.Hour, `head -n 1 >/dev/null; echo '{"step":1}'; cat`))
	require.ErrorContains(t, ask(time.Millisecond, "sleep 3600"), "hangs")
	require.ErrorContains(t, ask(time.Millisecond, "while :; do :; done"), "hangs")
}

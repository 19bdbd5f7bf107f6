package project

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCommands(t *testing.T) {
	builds, run, err := parseCommands("# A note: none\n\nbuild: cc -o 'my node' a.c\n run: \"./my node\" " +
		"-x\n")
	require.NoError(t, err)
	assert.Equal(t, [][]string{{"cc", "-o", "my node", "a.c"}}, builds)
	assert.Equal(t, []string{"./my node", "-x"}, run)
	for _, text := range []string{"", "run:", "python3 node.py", "run: a\nrun: b", "build: make"} {
		_, _, err := parseCommands(text)
		assert.ErrorContains(t, err, "expected", text)
	}
}

func FuzzCommands(f *testing.F) {
	f.Add("build: a 'b c'\nrun: \"d")
	f.Fuzz(func(t *testing.T, text string) {
		_, run, err := parseCommands(text)
		assert.Equal(t, err == nil, len(run) > 0)
	})
}

func TestATornRecordIsDropped(t *testing.T) {
	path := filepath.Join(t.TempDir(), "p1.jsonl")
	require.NoError(t, os.WriteFile(path, []byte("{\"a\":1}\n{\"a\":"), 0o600))
	file, records, err := openRecords(path)
	require.NoError(t, err)
	assert.Len(t, records, 1)
	_, err = file.WriteString("{}\nnonsense\n")
	require.NoError(t, err)
	closeAll(file)
	_, _, err = openRecords(path)
	assert.ErrorContains(t, err, "line 3")
}

func TestMoreRunsGetMoreTime(t *testing.T) {
	for runs, want := range map[int]time.Duration{0: 2, 1: 2, 70: 2, 71: 4, 500: 16} {
		e := Exam{Timeout: 2, Runs: runs}
		assert.Equal(t, want, e.limit(partitioned), runs)
		assert.Equal(t, e.Timeout, e.limit(Stages), runs)
	}
	assert.Positive(t, Exam{Timeout: 1 << 62, Runs: 12}.limit(calm))
}

func TestPlansKeepTheirLimits(t *testing.T) {
	for stage := calm; stage < Stages; stage++ {
		for seed := range uint64(200) {
			_, moves := plan(stage, seed, false)
			requests := 1 // The driver makes one before the first scene.
			for _, m := range moves {
				if m.act == request {
					requests++
				}
				requests += m.requests
				first := map[act]int{
					lose: lossy, delay: lossy, double: lossy, crash: crashing,
					slow:   restarting,
					direct: restarting,
				}[m.act]
				require.LessOrEqual(t, first, stage)
			}
			require.LessOrEqual(t, requests, 50, "as the task says")
		}
	}
}

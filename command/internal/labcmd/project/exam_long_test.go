//go:build long

package project

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

// CI takes one solution in each language. The tag hunt has all, and all their runs.
func TestSolutionsPass(t *testing.T) {
	runs := map[string]int{"raft.py": 1, "paxos.py": 1, "raft.go": sweep.Size(1, 6)}
	for _, name := range sweep.Sample([]string{"paxos.py", "raft.py", "raft.go"}, 2) {
		t.Run(name, func(t *testing.T) {
			e := examOf(t, name, testdata(t, name))
			e.Runs, e.Seed = runs[name], 3
			r, said := judged(t, e)
			assert.True(t, r.Verdict.Passed)
			assert.Contains(t, said, "10 times kill -9")
		})
	}
}

// CI takes every third unsafe program. The tag hunt also has ten keys, and all runs of the correct programs.
func TestScenesTellUnsafeFromCorrect(t *testing.T) {
	for _, words := range sweep.Sample(unsafeStudents(), 3) {
		assert.NotZero(t, firstFailure(words, partitioned, 1, 70), words)
	}
	for _, words := range correctStudents() {
		assert.Zero(t, firstFailure(words, restarting, 1, 2), words)
	}
}

func TestTurnsFindTheMistakesOfAPaxosWithoutALeader(t *testing.T) {
	for _, mistake := range slotMistakes() {
		assert.Equal(t, restarting, firstFailure("slots tells "+mistake, restarting, 1, 50), mistake)
	}
}

// Seed 6 has turns, and seed 7 has the scenes of a program with a leader.
func TestAPaxosWithoutALeaderPassesWithinTheLimits(t *testing.T) {
	for _, words := range slotStyles() {
		found := surveyed(words)
		require.NotNil(t, found, words)
		for _, seed := range []uint64{6, 7} {
			d := played(words, found, partitioned, seed)
			assert.True(t, d.sound(), words)
			assert.LessOrEqual(t, d.rig.Ledger.Requests(), 50, words)
		}
	}
}

func TestAProgramWithALeaderGetsNoTurns(t *testing.T) {
	for _, words := range correctStudents() {
		assert.Nil(t, surveyed(words), words)
	}
}

// CI takes every third mistake. These break Delivery and Agreement, in Python and in Go.
func TestEightMistakesFail(t *testing.T) {
	for i := range 8 {
		if sweep.Takes(i, 3) {
			mistakesFail(t, i, i+1)
		}
	}
}

func TestAFixedLeaderCannotHide(t *testing.T) {
	e := examOf(t, "fixed.py", testdata(t, "fixed.py"))
	e.Stage, e.Seed, e.Runs, e.Grade = crashing, 15, 1, true
	_, said := judged(t, e)
	assert.Contains(t, said, "“Delivery”")
}

func TestAForgottenPromiseFailsWithoutALeader(t *testing.T) {
	e := examOf(t, "forgetful.py", testdata(t, "forgetful.py"))
	e.Stage, e.Runs, e.Workers, e.Grade = restarting, 5, 1, true
	_, said := judged(t, e)
	assert.Contains(t, said, "“Agreement”")
}

func TestRealProcessesAreJudged(t *testing.T) {
	const read = "        for r in records:\n"
	for wrong, want := range map[string]string{
		"records and self.deliver('y')": "“Nothing invented”",
		"records and 1/0":               "ZeroDivisionError",
	} {
		e := examOf(t, "raft.py", strings.Replace(testdata(t, "raft.py"), read,
			"        "+wrong+"\n"+read, 1))
		e.Stage = Stages
		_, said := judged(t, e)
		assert.Contains(t, said, want)
		assert.Contains(t, said, "kill -9")
	}
}

func TestOnlyACheckRepeatsRuns(t *testing.T) {
	const read = "        for r in records:\n"
	const varies = "        self.set_timer(str(__import__('os').getpid()), None)\n"
	e := examOf(t, "raft.py", strings.Replace(testdata(t, "raft.py"), read, varies+read, 1))
	e.Stage, e.Runs = calm, 1
	_, said := judged(t, e)
	assert.Contains(t, said, "not deterministic")
	e.Grade = true
	r, _ := judged(t, e)
	assert.True(t, r.Verdict.Passed)
}

func TestMisconduct(t *testing.T) {
	const node = "import os, subprocess, sys, time\nfrom kit import Process\nclass Node(Process):\n" +
		"    def on_start(self, records):\n        %s\n" +
		"    def on_timer(self, name):\n        self.on_start([])\n" +
		"    def on_request(self, value):\n        self.send(1, {'v': value})\n" +
		"    def on_message(self, sender, m):\n        self.deliver(m['v']) if sender == 1 and 'ok' in m " +
		"else [self.send(p, dict(m, ok=1)) for p in self.nodes]\nNode().run()\n"
	for _, c := range [][]string{
		{"print('hello')", `prints "hello" to its standard output`},
		{"print({})", `prints "{}" to its standard output`},
		{
			"self.now > 0 and 1/0 or self.set_timer('t', 5)", "Event 1,", "exit status 1",
			`"node.py", line 5`, "ZeroDiv",
		},
		{"self.send(1, {'ballot': float('-inf')})", "Out of range float", `"node.py", line 5`},
		{"time.sleep(3600)", "hangs", "line 5 in on_start"},
		{"while 1: sys.stdout.write('x' * 999)", "floods its standard output"},
		{"while 1: sys.stderr.write('noise\\n' * 999)", "floods its standard error", "noise"},
		{"self.all = b'x' * (300 << 20)", "too much memory"},
		{"[self.send(1, {}) for _ in range(1001)]", "1001 messages"},
		{"self.store({'a': 'x' * 60000})", "floods: a message or record"},
		{"self.log('x' * 900000); self.set_timer('t', 1)", "32 MiB"},
		{"self.store({}, lambda: [self.on_start([]), self.on_start([])])", "floods", "in flight"},
		{"[self.set_timer(str(n), 9) for n in range(501)]", "501 timers"},
		{"self.set_timer('t', 0)", "expected 1 to 60000"},
		{"self.send(9, {})", "sends to process 9"},
		{"self.deliver(None)", "Nothing invented"},
		{"self.store({'pid': os.getpid()})", "not deterministic", "The second time"},
		{"subprocess.Popen(['sleep', '3600'], stdout=-3, stderr=-3)", "leaves child processes behind"},
	} {
		line, want := c[0], c[1:]
		t.Run(want[0], func(t *testing.T) {
			t.Parallel()
			e := examOf(t, "node.py", fmt.Sprintf(node, line))
			e.Stage, e.Runs = calm, 1
			r, said := judged(t, e)
			assert.False(t, r.Verdict.Passed)
			for _, words := range want {
				assert.Contains(t, said, words)
			}
		})
	}
}

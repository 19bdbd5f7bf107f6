package main

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

// A system is left out of a mode or a load that it has not.
func TestPlanLeavesOut(t *testing.T) {
	p := plan{
		Duration: 1, Repeat: 1,
		systems: []string{"hashicorp-memory", ours, oursByDefault, "nats-fast"}, fsync: "both",
		outstanding: []int{1}, callers: []int{2}, size: 128, processes: 1,
	}
	var notes bytes.Buffer
	require.NoError(t, p.settle(&notes))
	var got []string
	for _, s := range p.Settings {
		got = append(got, nameOf(s)+" "+onOff(s.Fsync)+" "+s.Load())
	}
	require.Equal(t, []string{
		"paxon on C=1", "paxon-defaults on C=1",
		"paxon on callers=2", "paxon-defaults on callers=2", "nats-fast on callers=2",
		"hashicorp-memory off C=1", "paxon off C=1", "paxon-defaults off C=1",
		"hashicorp-memory off callers=2", "paxon off callers=2", "paxon-defaults off callers=2",
		"nats-fast off callers=2",
	}, got)
	require.Equal(t, 2, strings.Count(notes.String(), "left out: "))
}

// TestLines has the keys of the releases for each repetition. A run without one leaves the file as it is.
func TestLines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lines")
	s := bench.Setting{System: "etcd", Fsync: true, Outstanding: 4, Size: 128}
	measured := bench.Report{
		Points:   []bench.Point{{Setting: s, Repetitions: []bench.Repetition{{Round: 2, Delivered: 7}}}},
		Failures: []bench.Failure{{Setting: s, Round: 1, Err: errors.New("no quorum")}},
	}
	for _, r := range []bench.Report{measured, {}} {
		write, err := beginLines(path)
		require.NoError(t, err)
		require.NoError(t, write(r))
	}
	written, err := os.ReadFile(path)
	require.NoError(t, err)
	failed, result, _ := strings.Cut(string(written), "\n")
	require.Contains(t, failed,
		`"system":"etcd","fsync":true,"outstanding":4,"repetition":1,"error":"no quorum"`)
	require.Contains(t, result, `"applied":7`)
	for key := range strings.FieldsSeq(`messages elapsedSeconds messagesPerSecond latencyP50Seconds
		latencyP99Seconds latencyMaxSeconds cpuSecondsPerMillion allocationsPerMillion
		allocatedBytesPerMillion peakMemoryBytes xxh3 leaderChanged limits forcedByMajoritySeconds
		conditions commit gomaxprocs members
		processes sizeBytes warmUpSeconds durationSeconds repetitions settings versions`) {
		require.Contains(t, result, `"`+key+`":`)
	}
	left, err := os.ReadDir(filepath.Dir(path))
	require.NoError(t, err)
	require.Len(t, left, 1)
}

func TestMistakes(t *testing.T) {
	for args, want := range map[string]string{
		"--fsync maybe":                         `--fsync "maybe": expected on, off or both`,
		"--systems zab":                         "--systems zab: expected some of [paxon",
		"--outstanding 1,0":                     "--outstanding 0: expected 1 to 65536",
		"--outstanding x":                       `invalid argument "x"`,
		"--size 7":                              "--size 7: expected 8 to 524288 bytes",
		"--duration 0s":                         "--duration 0s: expected more than 0",
		"--warm-up -1s":                         "--warm-up -1s: expected 0 or more",
		"--processes 2":                         "--processes 2: expected 1 or 3",
		"--messages 9":                          "--messages 9: expected 10 to",
		"--callers 0":                           "--callers 0: expected 1 to 65536",
		"publish --clone .":                     "expected a clone of Paxon",
		"publish --tables-only --repeat 2":      "--tables-only measures nothing",
		"--repeat 0":                            "--repeat 0: expected at least 1",
		"now":                                   `argument "now": expected none`,
		"--json .":                              "--json .: it is no regular file",
		"--systems hashicorp-memory --fsync on": "--systems hashicorp-memory: it writes nothing",
		"--systems nats-fast --outstanding 1":   "expected at least 2 messages in flight",
		"--json /missing/x ":                    "no such file or directory",
	} {
		c := newCommand()
		c.SetArgs(strings.Fields(args))
		var stdout, stderr bytes.Buffer
		c.SetOut(&stdout)
		status := statusOf(t.Context(), &stderr, c.Execute())
		require.Contains(t, stderr.String(), want)
		require.Empty(t, stdout.String())
		if strings.HasPrefix(args, "--json /missing") {
			require.Equal(t, statusFailure, status)
			continue
		}
		require.Equal(t, statusUsage, status, args)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.Equal(t, statusInterrupted, statusOf(ctx, &bytes.Buffer{}, context.Canceled))
}

// TestCommand goes all the way.
func TestCommand(t *testing.T) {
	dir := t.TempDir()
	lines, profiles := filepath.Join(t.TempDir(), "lines"), filepath.Join(t.TempDir(), "profiles")
	plots := filepath.Join(t.TempDir(), "plots")
	c := newCommand()
	c.SetArgs([]string{
		"--systems", "paxon,etcd", "--fsync", "off", "--outstanding", "4", "--repeat", "1",
		"--duration", "10ms", "--warm-up", "1ms", "--dir", dir, "--json", lines, "--profiles", profiles,
		"--plots", plots,
	})
	var stdout, stderr bytes.Buffer
	c.SetOut(&stdout)
	c.SetErr(&stderr)
	require.NoError(t, c.ExecuteContext(t.Context()))
	require.Empty(t, stderr.String(), "no bar without a terminal")
	for _, want := range []string{
		"\nevery process delivered", "fall+spring (tuned)", "over the best other system",
		"go.etcd.io/raft/v3 v3",
	} {
		require.Contains(t, stdout.String(), want)
	}
	written, err := os.ReadFile(lines)
	require.NoError(t, err)
	require.Len(t, strings.Split(strings.TrimSpace(string(written)), "\n"), 2)
	for _, name := range []string{"paxon-fsync-off-4-1-p1.pprof", "etcd-fsync-off-4-1-p3.pprof"} {
		info, err := os.Stat(filepath.Join(profiles, name))
		require.NoError(t, err)
		require.Positive(t, info.Size())
	}
	require.FileExists(t, filepath.Join(plots, "throughput.svg"))
	require.FileExists(t, filepath.Join(plots, "latency.png"))
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Empty(t, left)
}

func TestTheHelpShowsASwitchWithoutValues(t *testing.T) {
	for _, line := range []string{"--help", "machines --help", "help publish"} {
		var out bytes.Buffer
		c := newCommand()
		c.SetOut(&out)
		c.SetArgs(strings.Fields(line))
		require.NoError(t, c.Execute())
		require.Regexp(t, `--help +help for \w+\n`, out.String())
		require.NotContains(t, out.String(), "true|false")
	}
}

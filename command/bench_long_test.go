//go:build long

package command

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/command/internal/shell"
)

func TestBenchFiles(t *testing.T) {
	dir := t.TempDir()
	stat := filepath.Join(dir, "stat.txt")
	require.NoError(t, os.WriteFile(stat, []byte("what was there"), 0o600))
	r := measured(t, "--json", "-", "--benchstat", stat, "--profiles", dir, "--variant", "crash-stop",
		"--processes", "2", "--at", "all,other", "--rate", "2000", "--size", "1000", "--consecutive",
		"--batch", "1", "--in-process")
	require.Zero(t, r.status, r.stderr)
	lines := strings.Split(strings.TrimSpace(r.stdout), "\n")
	require.Len(t, lines, 2)
	for i, text := range lines {
		var line struct {
			bench.Point
			Conditions bench.Conditions
		}
		require.NoError(t, json.Unmarshal([]byte(text), &line))
		assert.Equal(t, bench.Setting{
			Processes: 2, Variant: "crash-stop", Volatile: true, InProcess: true, Window: 1, Batch: 1,
			At: []bench.At{bench.AtAll, bench.AtOther}[i], Size: 1000, Rate: 2000, Poisson: true,
			Storage: bench.DefaultStorage,
		}, line.Setting)
		require.Len(t, line.Repetitions, 2)
		assert.Positive(t, line.Repetitions[1].Messages)
		assert.Equal(t, 2, line.Conditions.Repeat)
	}
	text, err := os.ReadFile(stat)
	require.NoError(t, err)
	assert.Equal(t, 4, strings.Count(string(text), "\nBenchmarkBroadcast/"))
	profiles, err := filepath.Glob(filepath.Join(dir, "point*.pprof"))
	require.NoError(t, err)
	assert.Len(t, profiles, 4)
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Len(t, left, 5, "no half-written file")
}

// TestBenchByzantine gives the baseline four processes too, and no TLS.
func TestBenchByzantine(t *testing.T) {
	r := paxon(t, "", "bench", "--variant", "fall+spring,byzantine+fall", "--fsync", "on",
		"--outstanding", "4", "--duration", "20ms", "--warm-up", "0s", "--repeat", "1", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	assert.Contains(t, r.stdout, "all points: processes 4")
	assert.Regexp(t, `fall\+spring +│ off`, r.stdout)
	assert.Regexp(t, `byzantine\+fall +│ on`, r.stdout)
}

// A leader of three sends each byte twice, so no machine delivers more than half of a link.
func TestBenchBandwidth(t *testing.T) {
	r := paxon(t, "", "bench", "--bandwidth", "8Mbit", "--size", "1000", "--outstanding", "2", "--json", "-",
		"--fsync", "off", "--duration", "200ms", "--warm-up", "0s", "--repeat", "1", "--dir", t.TempDir())
	require.Zero(t, r.status, r.stderr)
	var p bench.Point
	require.NoError(t, json.Unmarshal([]byte(r.stdout), &p))
	assert.EqualValues(t, 8e6, p.Bandwidth)
	traffic := p.Repetitions[0].Traffic
	assert.Positive(t, traffic.Share)
	assert.Greater(t, traffic.Busiest, 1.0)
	assert.LessOrEqual(t, traffic.Share*traffic.Busiest/2, 1.01, "the load of the busiest link")

	var table strings.Builder
	require.NoError(t, bench.Report{Points: []bench.Point{p}}.Table(&table))
	assert.Contains(t, table.String(), "bytes on the busiest link for a delivered byte")
	assert.Contains(t, table.String(), "bandwidth 8 Mbit/s")
}

// TestBenchInterrupt sends Ctrl-C to a measurement that would take long.
func TestBenchInterrupt(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	c := exec.Command(program, "bench", "--dir", dir, "--duration", "1h",
		"--json", filepath.Join(dir, "out.ndjson"))
	var stderr bytes.Buffer
	c.Stderr = &stderr
	require.NoError(t, c.Start())
	require.Eventually(t, func() bool {
		opened, err := filepath.Glob(filepath.Join(dir, "paxon-bench-*", "*", "p3"))
		return err == nil && len(opened) == 1
	}, patience, 10*time.Millisecond)
	require.NoError(t, c.Process.Signal(os.Interrupt))
	require.Error(t, c.Wait())
	assert.Equal(t, shell.StatusInterrupted, c.ProcessState.ExitCode())
	assert.Equal(t, "paxon: interrupted\n", stderr.String())
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	assert.Empty(t, left)
}

// A run that was not given --resume is drawn again from its journal, which no other run uses.
func TestBenchKeepsAJournal(t *testing.T) {
	cache := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", cache)
	run := func(more ...string) (stdout string, journals []string) {
		r := measured(t, append(more, "--outstanding=1", "--fsync=off", "--repeat=1", "--json=-")...)
		require.Zero(t, r.status, r.stderr)
		journals, err := filepath.Glob(filepath.Join(cache, "paxon", "bench", "*"))
		require.NoError(t, err)
		return r.stdout, journals
	}
	first, journals := run()
	require.Len(t, journals, 1)
	again, _ := run("--resume", journals[0])
	assert.Equal(t, first, again)
	other, journals := run()
	assert.NotEqual(t, first, other)
	assert.Len(t, journals, 2)
}

func TestBenchSaysHowToResumeTheSeasons(t *testing.T) {
	cache := t.TempDir()
	t.Setenv("XDG_CACHE_HOME", cache)
	c := exec.CommandContext(t.Context(), program, "bench", "--table", "seasons", "--dir", t.TempDir(),
		"--duration", "50ms", "--warm-up", "0s", "--repeat", "1000")
	var stderr bytes.Buffer
	c.Stderr = &stderr
	require.NoError(t, c.Start())
	var journals []string
	require.Eventually(t, func() bool {
		journals, _ = filepath.Glob(filepath.Join(cache, "paxon", "bench", "*"))
		text, _ := os.ReadFile(strings.Join(journals, ""))
		return bytes.Contains(text, []byte("measurement1"))
	}, patience, 10*time.Millisecond)
	require.NoError(t, c.Process.Signal(os.Interrupt))
	require.Error(t, c.Wait())
	assert.Contains(t, stderr.String(), `--resume "`+journals[0])
	assert.FileExists(t, journals[0])
}

func TestBenchMistakes(t *testing.T) {
	t.Parallel()
	missing := filepath.Join(t.TempDir(), "missing")
	for _, c := range []struct {
		args   string
		status int
		want   string
	}{
		{"--processes 0", 2, "--processes 0: expected 1 to 20"},
		{"--processes 3,21", 2, "--processes 21: expected 1 to 20"},
		{"--variant paxos,zab", 2, `--variant zab: unknown variant "zab"`},
		{"--outstanding 1,0", 2, "--outstanding 0: expected 1 to 65536"},
		{"--outstanding 1,x", 2, `--outstanding "1,x": expected whole numbers`},
		{"--rate 5,fast", 2, `--rate "fast": expected a number above 0`},
		{"--rate 0", 2, `--rate "0": expected a number above 0`},
		{"--rate NaN", 2, `--rate "NaN": expected a number above 0`},
		{"--size 7", 2, "--size 7: expected 8 to 8388608 bytes"},
		{"--at home", 2, `--at "home": expected leader, other, others or all`},
		{"--at other --processes 1", 2, "--processes 1: expected 2 to 20"},
		{"--fsync maybe", 2, `--fsync "maybe": expected on, off or both`},
		{"--window 0", 2, "--window 0: expected 1 or more"},
		{"--window 9999", 2, "--window 9999: expected 1 to 4096"},
		{"--window 4 --consecutive", 2, "--consecutive and --window: expected one of them"},
		{"--batch 0", 2, "--batch 0: expected 1 or more bytes"},
		{"--duration 0s", 2, "--duration 0s: expected more than 0"},
		{"--warm-up -1s", 2, "--warm-up -1s: expected 0 or more"},
		{"--repeat 0", 2, "--repeat 0: expected at least 1"},
		{"--quick --repeat 0", 2, "--repeat 0: expected at least 1"},
		{"--quick --duration 1s", 2, "--quick and --duration: expected one of them"},
		{"--quick --repeat 500", 2, "--quick with 8 points, 500 repetitions each: expected fewer"},
		{"--json - --benchstat -", 2, "expected one of them to be a file"},
		{"--kill p1", 2, `--kill "p1": expected leader@50% or other@50%`},
		{"--kill freeze,melt", 2, "or a list of [none sigterm sigkill freeze drop limp roll pause " +
			"loop majority], or all"},
		{"--kill all --at other", 2, "--kill all and --at: expected one of them"},
		{"--kill limp --plots . --timeline 0", 2, "--timeline 0s and --plots: expected more than 0"},
		{"--busy 4", 2, "--busy 4: expected 0 to 256, and a list of faults in --kill"},
		{"--kill leader@50% --curve", 2, "--kill and --curve: expected one of them"},
		{"--kill leader@50% --processes 1", 2, "expected at least 3 processes, each on its own"},
		{"--curve --outstanding 4", 2, "--curve and --outstanding: expected one of them"},
		{"--arrivals often", 2, `--arrivals "often": expected poisson or even`},
		{"--timeline 1us", 2, "--timeline 1µs: expected 0, or at least a 1000th of --duration"},
		{"--suspicion 1ms", 2, "--suspicion 1ms: expected at least 100ms"},
		{"--peer etcd --peers-program " + missing, 2, "make it with go build -C bench/peers -o PROGRAM"},
		{"--bandwidth 100MB", 2, `--bandwidth "100MB": expected bits a second from 1kbit to 1000Gbit`},
		{"--bandwidth=", 2, "--bandwidth: none given"},
		{"--bandwidth 1Gbit -n 1", 2, "--bandwidth 1 Gbit/s: expected more than 0, and at least 2 processes"},
		{"--bandwidth 1Gbit --variant summer", 2, "none with summer, whose messages bypass the links"},
		{"--bandwidth 1Gbit --table wan", 2, "--bandwidth"},
		{"--bandwidth 1Gbit --figure 23a", 2, "--bandwidth"},
		{"--load-from tokyo", 2, "--load-from without --hosts or --rtt"},
		{"--hosts " + missing, 2, "no such file or directory: expected a file of hosts that can be read"},
		{"--rtt " + missing, 2, "no such file or directory"},
		{"now", 2, `argument "now": expected none`},
		{"--dir " + missing, 1, "no such file or directory"},
		{"--profiles " + missing, 2, "--profiles " + missing + ": expected an existing directory"},
		{"--json " + filepath.Join(missing, "x"), 1, "no such file or directory"},
	} {
		r := paxon(t, "", append([]string{"bench"}, strings.Fields(c.args)...)...)
		assert.Equal(t, c.status, r.status, "%s: %s", c.args, r.stderr)
		assert.Contains(t, r.stderr, c.want, c.args)
		assert.Empty(t, r.stdout, c.args)
	}
}

func TestBenchTable(t *testing.T) {
	t.Parallel()
	r := measured(t, "--outstanding", "1,16", "--fsync", "on", "--repeat", "1")
	require.Zero(t, r.status, r.stderr)
	assert.Empty(t, r.stderr, "no bar without a terminal")
	for _, want := range []string{
		"messages/s", "p99.9", "C=16", "forced write of 128 B", "× least",
		"processes 3, variant fall+spring, fsync on,", "at leader, size 128 B",
		"every process delivered each message once, in one order",
	} {
		assert.Contains(t, r.stdout, want)
	}
}

// The journals are those of the release a965d6bc, and the curve is of c6768a04. Its first rate was too high,
// and it ended there. Each is moved to another processor here.
func TestBenchRedrawsReleasedJournals(t *testing.T) {
	t.Parallel()
	for name, flags := range map[string]string{
		"seasons": "--table seasons --quick",
		"points":  "--outstanding 1,4 --fsync off --repeat 1 --duration 200ms --warm-up 20ms",
		"curve": "--curve --bandwidth 20Mbit --size 4096 --fsync off --repeat 1 --duration 500ms " +
			"--warm-up 20ms",
	} {
		read := func(path ...string) string {
			text, err := os.ReadFile(filepath.Join(path...))
			require.NoError(t, err)
			return string(text)
		}
		dir := t.TempDir()
		redraw := func(text string) (string, error) {
			path := filepath.Join(dir, "journal")
			require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
			words := append(strings.Fields("bench --width 3.3 "+flags), "--resume", path, "--plots", dir)
			out, err := exec.CommandContext(t.Context(), program, words...).CombinedOutput()
			require.Equal(t, text, read(path))
			return string(out), err
		}
		text := strings.NewReplacer(`"computer":"`, `"computer":"Z80 `, `"cpu":"`, `"cpu":"Z80 `).
			Replace(read("testdata/journals", name+".ndjson"))
		out, err := redraw(text)
		require.NoError(t, err, out)
		assert.Contains(t, out, "Z80 ")
		assert.NotRegexp(t, "median.* of 1 ", out)
		assert.Equal(t, name == "seasons", strings.Contains(out, "--width 3.3: the picture is 7.4 inches"))
		assert.Equal(t, name == "seasons", strings.Contains(out, "one broadcasts"))
		values := map[string]string{
			"seasons": "seasons", "points": "throughput-by-outstanding", "curve": "throughput",
		}[name]
		values += ".csv"
		assert.Equal(t, read("testdata/journals", values), read(dir, values))

		lines := strings.SplitAfter(text, "\n")
		out, err = redraw(strings.Join(lines[:len(lines)-3], ""))
		require.Error(t, err)
		assert.Equal(t, 1, strings.Count(out, "is unfinished"), out)
		assert.Contains(t, out, "any output is partial")
	}
}

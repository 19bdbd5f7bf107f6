//go:build long

package draws

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/bench"
	"paxon/bench/internal/identities"
	"paxon/internal/harness/sweep"
)

var (
	first     = flag.Int("first", 0, "the first seed")
	count     = flag.Int("draws", 0, "how many seeds; by default 10, and 100 in the hunt")
	together  = flag.Int("together", 5, "how many commands run at a time")
	paxonPath = flag.String("paxon", "", "the absolute path of paxon; by default it is built")
	peersPath = flag.String("peers", "", "the absolute path of paxon-peers; by default it is built")
)

// programs are the paths of those under test.
type programs struct{ paxon, peers string }

// TestIdentities runs several commands at a time, because they mostly wait and the identities hold under
// any load.
func TestIdentities(t *testing.T) {
	p := programs{built(t, *paxonPath, "../../../cmd/paxon"), built(t, *peersPath, "..")}
	var all errgroup.Group
	all.SetLimit(*together)
	start := func(name string, test func(*testing.T)) {
		all.Go(func() error {
			t.Run(name, test)
			return nil
		})
	}
	start("table seasons", p.seasons)
	start("figure", p.figure)
	start("refusals", p.refusals)
	seeds := *count
	if seeds == 0 {
		seeds = sweep.Size(cycle, 10*cycle)
	}
	for seed := *first; seed < *first+seeds; seed++ {
		start(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Helper()
			p.hold(t, drawn(seed))
		})
	}
	start("table memory", p.memory)
	require.NoError(t, all.Wait())
}

// built returns the given program, or else builds that of a folder.
func built(t *testing.T, given, folder string) string {
	t.Helper()
	if given != "" {
		return given
	}
	program := filepath.Join(t.TempDir(), "program")
	said, err := exec.CommandContext(t.Context(), "go", "build", "-C", folder, "-o", program).CombinedOutput()
	require.NoError(t, err, "%s", said)
	return program
}

// bench runs paxon bench in a directory, and returns its standard output.
func (p programs) bench(t *testing.T, dir string, flags ...string) string {
	t.Helper()
	t.Log("paxon bench", strings.Join(flags, " "))
	var notes bytes.Buffer
	command := exec.CommandContext(t.Context(), p.paxon, append([]string{"bench"}, flags...)...)
	command.Dir, command.Stderr = dir, &notes
	out, err := command.Output()
	require.NoError(t, err, "%s", &notes)
	return string(out)
}

func read(t *testing.T, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(text)
}

// pictures returns the values of the pictures in a directory.
func pictures(t *testing.T, dir string) map[string]string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(dir, "*.csv"))
	require.NoError(t, err)
	all := map[string]string{}
	for _, path := range paths {
		all[filepath.Base(path)] = read(t, path)
	}
	return all
}

// formats runs a draw. A second call finds the journal, and only redraws.
func (p programs) formats(t *testing.T, dir string, d *draw) identities.Formats {
	t.Helper()
	flags := strings.Fields("--dir . --json json --benchstat benchstat --resume journal")
	draws := d.seed%3 == 0 // Pictures take more processor time than the measurement.
	if draws {
		flags = append(flags, "--plots", ".")
	}
	if d.peer != "" {
		flags = append(flags, "--peers-program", p.peers)
	}
	table := p.bench(t, dir, append(flags, d.flags...)...)
	f := identities.Formats{Table: table, JSON: read(t, dir, "json"), Benchstat: read(t, dir, "benchstat")}
	if draws {
		f.Pictures = pictures(t, dir)
	}
	return f
}

// hold runs a draw, and checks all that it prints.
func (p programs) hold(t *testing.T, d *draw) {
	t.Helper()
	dir := t.TempDir()
	paths := strings.NewReplacer("$PAXON", p.paxon, "$PEERS", p.peers, "$DIR", dir)
	for name, text := range d.files {
		t.Logf("%s:\n%s", name, text)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(paths.Replace(text)), 0o600))
	}
	formats := p.formats(t, dir, d)
	points, err := formats.Points()
	require.NoError(t, err)
	var systems []string
	for _, point := range points {
		systems = append(systems, point.System)
		assert.NoError(t, identities.Check(d.scene, point))
		assert.Equal(t, shared(d.asked), shared(point.Setting), "the point has the flags")
	}
	assert.Contains(t, systems, d.peer)
	assert.NoError(t, identities.CheckFormats(formats))
	assert.Equal(t, formats, p.formats(t, dir, d), "a finished run is redrawn alike")
}

// refusals gives systems the flags that they cannot honour.
func (p programs) refusals(t *testing.T) {
	t.Helper()
	for _, flags := range []string{
		"--suspicion 2s --peer nats", "--bandwidth 20Mbit --peer nats", "--kill freeze --peer nats",
		"--reads 50 --peer nats", "--processes 5 --peer dragonboat",
		"--tls --peer etcd", "--at all --peer hashicorp",
	} {
		words := strings.Fields("bench --outstanding 1 --fsync off --resume journal " + flags + short)
		command := exec.CommandContext(t.Context(), p.paxon, append(words, "--peers-program", p.peers)...)
		command.Dir = t.TempDir()
		said, err := command.CombinedOutput()
		assert.EqualError(t, err, "exit status 2", flags)
		assert.Contains(t, string(said), strings.Fields(flags)[0])
	}
}

// shared is the part of a setting that all points of a draw have.
func shared(s bench.Setting) bench.Setting {
	return bench.Setting{
		Processes: s.Processes, Fsync: s.Fsync, TLS: s.TLS, InProcess: s.InProcess, Bandwidth: s.Bandwidth,
		Size: s.Size, Outstanding: s.Outstanding, Rate: s.Rate, Callers: s.Callers, Poisson: s.Poisson,
	}
}

package compositions_test

import (
	"cmp"
	"crypto/sha256"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/compositions"
	"paxon/seasons/catalog"
	"paxon/sim"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the expected hashes in testdata")

// A change that only moves code must keep every trace. A change of a protocol shows here which compositions
// it reaches.
func TestTracesOfEachSeason(t *testing.T) {
	names := append(compositions.Forms(), "crash-stop", "paxos", "fall+spring")
	pin(t, "seasons.txt", names, runs{seeds: []uint64{0, 1, 2}, shorter: 1})
}

// A season that does not run alone on 3 to 5 processes has no line in seasons.txt. This test
// pins it on more processes, and with a second season if it needs one.
func TestTracesOfEachSeasonThatNeedsMore(t *testing.T) {
	const most = 7
	runsOn := func(name string, most int) bool {
		v, err := catalog.ByName(name)
		return err == nil && len(compositions.Sizes(v, 3, most)) > 0
	}
	var names []string
	for _, form := range compositions.Forms() {
		if runsOn(form, usualMost) {
			continue
		}
		with := []string{form}
		for _, other := range compositions.Forms() {
			with = append(with, form+"+"+other)
		}
		i := slices.IndexFunc(with, func(name string) bool { return runsOn(name, most) })
		require.NotEqual(t, -1, i, "%s runs neither alone nor in a pair on 3 to %d processes", form, most)
		names = append(names, with[i])
	}
	pin(t, "needs.txt", names, runs{seeds: []uint64{0, 1, 2}, shorter: 2, most: most})
}

// usualMost is the largest number of processes in most runs.
const usualMost = 5

// runs are those of one composition. It has none if it takes no number of processes from 3 to most.
type runs struct {
	seeds   []uint64
	shorter int // So many times shorter than those of paxon sim.
	most    int // With 0, it is usualMost.
}

// pin compares a hash of the traces of each composition with a file. A composition without a run has no line.
func pin(t *testing.T, file string, names []string, r runs) {
	t.Helper()
	var lines []string
	for _, name := range slices.Compact(slices.Sorted(slices.Values(names))) {
		if sum := sha256.New(); r.trace(t, sum, name) {
			lines = append(lines, fmt.Sprintf("%x %s\n", sum.Sum(nil)[:8], name))
		}
	}
	path := filepath.Join("testdata", file)
	if *rewrite {
		require.NoError(t, os.WriteFile(path, []byte(strings.Join(lines, "")), 0o600))
	}
	expected, err := os.ReadFile(path)
	require.NoError(t, err)
	assert.Equal(t, string(expected), strings.Join(lines, ""),
		"traces have changed: if the change is meant, run bash .ci/renew")
}

// trace writes the events of some runs with all faults. Every third seed edits the members, and every second
// one has a liar, if the composition allows that.
func (r runs) trace(t *testing.T, to io.Writer, name string) (ran bool) {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	sizes := compositions.Sizes(v, 3, cmp.Or(r.most, usualMost))
	if len(sizes) == 0 {
		return false
	}
	for _, seed := range r.seeds {
		c := sim.DefaultConfig(v, sizes[seed%uint64(len(sizes))])
		c.Edits, c.Broadcasts = sim.DefaultEdits, c.Broadcasts/r.shorter
		c.Duration /= time.Duration(r.shorter)
		if sim.CheckLiars(v, c.Processes, 1) == nil {
			c.Liars = int(seed % 2)
		}
		trace := sim.NewTrace(to)
		require.Nil(t, sim.Run(c, seed, course(trace)).Violation, "%s, seed %d", name, seed)
		require.NoError(t, trace.Err())
	}
	return true
}

// course passes on the events of a run without their quorums, which only the explanation of a violation uses.
func course(to *sim.Trace) *sim.Trace {
	return sim.TraceTo(func(e sim.TraceEvent) {
		e.Counted = ""
		to.Event(time.Duration(e.Nanoseconds), e)
	})
}

//go:build long

package judge_test

import (
	"encoding/json"
	"flag"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

var storeKeys = flag.Int("keys", 1, "how many keys TestStores grades each answer to lab 11 with")

// TestStores grades right and wrong answers to lab 11. No key may change the points.
func TestStores(t *testing.T) {
	l := labs.All()[10]
	p := &program{dir: t.TempDir(), packages: map[string]string{}, main: "testdata/service.go.txt"}
	run := func(s store, source string, check func(t *testing.T, r judge.Result)) {
		part := p.add(t, l, s.name, source)
		t.Run(s.name, func(t *testing.T) {
			t.Parallel() // The test goes on after the build.
			results := p.gradeStore(t, part)
			v := results[0].Verdict
			t.Logf("%s\n%s\n%s", v.Text, v.Question, v.Output)
			var got []int
			for _, r := range results {
				got = append(got, points(r, l.Number))
			}
			assert.Equal(t, slices.Repeat([]int{s.points}, *storeKeys), got)
			check(t, results[0])
		})
	}
	source := func(s store) string {
		return answer{lab: l.Number, name: s.name, changes: s.changes}.source(t)
	}
	for _, s := range rightStores {
		s.points = 100
		run(s, source(s), func(t *testing.T, r judge.Result) {
			t.Helper()
			assert.True(t, r.Verdict.Passed)
			assert.Contains(t, r.Verdict.Text, "This was the last lab.")
		})
	}
	for _, s := range wrongStores {
		run(s, source(s), s.check)
	}
	files, err := l.Files()
	require.NoError(t, err)
	skeleton := store{name: "skeleton", names: "Nothing of this call was lost.*none has replied"}
	run(skeleton, string(files[l.File]), skeleton.check)
	p.build(t)
}

func (p *program) gradeStore(t *testing.T, part int) (results []judge.Result) {
	t.Helper()
	name := filepath.Join(p.dir, "judge")
	out, err := exec.CommandContext(t.Context(), name, strconv.Itoa(part), strconv.Itoa(*storeKeys)).Output()
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(out, &results))
	return results
}

func (s store) check(t *testing.T, r judge.Result) {
	t.Helper()
	v := r.Verdict
	assert.False(t, v.Passed)
	assert.Regexp(t, "(?s)"+s.names, v.Text+v.Question+v.Output)
	assert.Regexp(t, `\?$`, v.Question)
	assert.NotEmpty(t, v.Hints)
	assert.Empty(t, paperWords.FindAllString(v.Text+v.Question+strings.Join(v.Hints, " "), -1))
	if strings.Contains(v.Text, "refuses") {
		assert.NotContains(t, v.Text+v.Output, "panic")
	}
	if strings.Contains(v.Text, "has no answer") {
		assert.LessOrEqual(t, strings.Count(v.Output, "times out"), 6)
	}
	if !strings.Contains(v.Text, "has grown") {
		assert.Contains(t, r.Picture, `width="100%" height="100%" viewBox=`)
	}
	assert.Less(t, strings.Count(v.Output, "\n"), 50)
}

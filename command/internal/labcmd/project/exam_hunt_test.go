//go:build hunt

package project

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestSolutionsPassAllRuns(t *testing.T) {
	for _, name := range []string{"raft.py", "paxos.py", "raft.go"} {
		t.Run(name, func(t *testing.T) {
			r, _ := judged(t, examOf(t, name, testdata(t, name)))
			assert.True(t, r.Verdict.Passed)
		})
	}
}

func TestTheKeyHardlyMatters(t *testing.T) {
	stages := func(words string) (all []int) {
		for key := range uint64(10) {
			all = append(all, firstFailure(words, crashing, 1000*(key+1), 70))
		}
		return all
	}
	for _, words := range unsafeStudents() {
		for _, times := range []string{"", " beat=100 low=1000"} {
			t.Run(words+times, func(t *testing.T) {
				t.Parallel()
				all := stages(words + times)
				assert.NotContains(t, all, 0)
				assert.LessOrEqual(t, slices.Max(all)-slices.Min(all), 1, all)
			})
		}
	}
	for _, words := range slices.Concat(correctStudents(), slotStyles()) {
		t.Run(words, func(t *testing.T) {
			t.Parallel()
			assert.Zero(t, slices.Max(stages(words)))
		})
	}
}

func TestMoreMistakesFail(t *testing.T) { mistakesFail(t, 8, 13) }

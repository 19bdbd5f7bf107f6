package labcmd

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach/labs"
)

func goalsOf(t *testing.T, roster ...string) string {
	t.Helper()
	var out strings.Builder
	require.NoError(t, Goals("key", roster, &out))
	return out.String()
}

func TestARosterFromASpreadsheet(t *testing.T) {
	clean := goalsOf(t, "ada", "bob.txt")
	require.Regexp(t, "^ada +p3S8-p1K5", clean)
	for _, roster := range [][]string{
		{"ada\r", "bob.txt\r"},
		{"\ufeffada", "bob.txt"},
		{" ada ", "bob.txt\u00a0"},
		{"ada\u200b", "\r", "", "bob.txt", "\r"},
	} {
		assert.Equal(t, clean, goalsOf(t, roster...), "%q", roster)
	}
	for _, name := range []string{`"ada"`, "ada,", "ada;101", "ada\rbob", "\xff\xfeada", "ren\xe9"} {
		var out strings.Builder
		assert.ErrorContains(t, Goals("key", []string{"bob", name}, &out), "save the roster", "%q", name)
		assert.Empty(t, out.String())
	}
	assert.ErrorContains(t, Goals("key", []string{"\r"}, nil), "no student")
	assert.Contains(t, goalsOf(t, "Lovelace, Ada"), "Lovelace, Ada")
	assert.Contains(t, goalsOf(t, filepath.Join(saved(t, "a,b/link.txt", ""), "a,b")), "a,b")
}

func TestAFolderWithTheNameOfASpreadsheet(t *testing.T) {
	s := submission{schedule: "#run=broken/promise-lost&level=consensus&events=56&" +
		"do=cut,r1,l1-3:3-1;call,r1,p1,mpropose,k5,vK;call,t500us,r2,p3,mpropose,k8," +
		"vS;crash,t1.5ms,r4,p2;start,t1.5ms,r4,p2;move,t1.5ms,r4,mfsync,b1,o12&at=56"}
	for learner, want := range map[string]bool{"ada": true, "ada\r": true, "bob\r": false} {
		r, err := s.gradeOwnGoal("key", learner, "")
		require.NoError(t, err)
		assert.Equal(t, want, r.Verdict.Passed, "%q", learner)
	}
	for _, learner := range []string{"ren\u00e9", "rene\u0301"} {
		r, err := s.gradeOwnGoal("key", learner, "")
		require.NoError(t, err)
		goal := labs.GoalOf("key", learner).Task()
		assert.Contains(t, goalsOf(t, learner), goal)
		assert.Contains(t, r.Verdict.Text, goal, "the note tells the goal that %+q has got", learner)
	}
}

func TestAnAccentHasTwoSpellings(t *testing.T) {
	const composed, decomposed = "ren\u00e9", "rene\u0301"
	assert.Contains(t, spellings(composed), decomposed)
	assert.Contains(t, spellings(decomposed), composed)
}

package laws_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/laws"
)

var ofMembers = regexp.MustCompile(`Dismiss|copying|[Rr]econfigur|Configurations`)

func TestTheFiguresHaveNothingElse(t *testing.T) {
	t.Parallel()
	for folder, f := range map[string]laws.Figure{
		"tob": {
			Variables: []string{"next", "awaiting", "open", "leader", "highest"},
			Core:      []string{"tob.go", "seams.go", "broadcast.go", "propose.go", "deliver.go", "pull.go"},
		},
		"omega": {Variables: []string{"epochs", "timeout", "suspected"}, Core: []string{"omega.go"}},
	} {
		found, err := f.Check(os.DirFS("../../../" + folder))
		require.NoError(t, err)
		assert.Empty(t, found, folder)

		// FB lets these pass: they are exported, or fields of the core.
		text, err := os.ReadFile("../../../" + folder + "/figure.go")
		require.NoError(t, err)
		assert.Empty(t, ofMembers.FindAllString(string(text), -1), "%s: hide it in a call", folder)
	}
}

// TestFigure shows that every law of a figure fires, and where.
func TestFigure(t *testing.T) {
	figure := laws.Figure{Variables: []string{"next"}, Core: []string{"core.go"}}
	step := func(line, body string) string {
		return "// f is a step (line " + line + ").\nfunc (t *T) f() {\n" + body + "\n}\n"
	}
	for text, want := range map[string]string{
		step("2", "t.next++; t.record(); t.Other()") + step("2", "t.next[1] = t.count"): "",

		step("2", "t.pause() // Beyond: a duel."): "",
		step("2", "t.pause()"):                    "figure.go:4: pause is not of the core",
		step("2", "t.count++ // Beyond: a sum."):  "figure.go:4: count is no variable",
		step("2", "l, t.count[1] = 1, 2"):         "figure.go:4: count is no variable",
		step("3", "") + step("2", ""):             "figure.go:7: the comment of f",
		"func helper() {}":                        "figure.go:2: the comment of helper",
		strings.Repeat("\n", 149):                 "",
		strings.Repeat("\n", 150):                 "figure.go:151: 151 lines",
	} {
		found, err := figure.Check(fstest.MapFS{
			"figure.go": {Data: []byte("package p\n" + text)},
			"core.go":   {Data: []byte("package p\ntype T struct{ next, count int }\nfunc (T) record() {}")},
			"duel.go":   {Data: []byte("package p\nfunc (T) pause() {}")},
		})
		require.NoError(t, err)
		if want == "" {
			assert.Empty(t, found, text)
		} else if assert.Len(t, found, 1, text) {
			assert.Contains(t, found[0].String(), want)
		}
	}
	_, err := figure.Check(fstest.MapFS{})
	require.ErrorIs(t, err, fs.ErrNotExist)
}

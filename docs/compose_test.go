package docs

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// listing is a fenced block of a page. Its first line is ```LANGUAGE or ```LANGUAGE FILE.
type listing struct {
	language, file, text string
	line                 int
}

// fence finds the fenced blocks of a page.
var fence = regexp.MustCompile("(?ms)^```(\\w+) ?([^\n]*)\n(.*?\n)```$")

func listings(page string) []listing {
	var all []listing
	for _, at := range fence.FindAllStringSubmatchIndex(page, -1) {
		all = append(all, listing{
			page[at[2]:at[3]], page[at[4]:at[5]], page[at[6]:at[7]], 1 + strings.Count(page[:at[0]], "\n"),
		})
	}
	return all
}

// expected makes a pattern of an output in a page, whose lines are among others, with ... for any text.
func expected(text string) *regexp.Regexp {
	var lines []string
	for line := range strings.Lines(text) {
		line = regexp.QuoteMeta(strings.TrimRight(line, "\n"))
		lines = append(lines, strings.ReplaceAll(line, `\.\.\.`, `.*`))
	}
	return regexp.MustCompile(`(?s)` + strings.Join(lines, `.*\n`))
}

// A page that says something else than the commands do fails.
func TestExpected(t *testing.T) {
	require.Regexp(t, expected("a (1)\nc ... e\n"), "0\na (1) b\nb\nc d e\n")
	require.NotRegexp(t, expected("a\nc\n"), "c\na\n")
	require.NotRegexp(t, expected("a...c\n"), "a b\n")
	all := listings("x\n```sh\nls\n```\n\n```go a/b.go\npackage a\n```\n")
	require.Equal(t, []listing{{"sh", "", "ls\n", 2}, {"go", "a/b.go", "package a\n", 6}}, all)
}

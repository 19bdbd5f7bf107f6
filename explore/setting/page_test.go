package setting_test

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
)

var rewrite = flag.Bool("rewrite", false, "write the tables of README.md anew")

const pageFile = "README.md"

// TestPage holds that the page lists the complete searches of Table, with their numbers of states.
func TestPage(t *testing.T) {
	text, err := os.ReadFile(pageFile)
	require.NoError(t, err)
	page, sections := string(text), map[string][][]string{}
	for _, r := range setting.Table() {
		cells := strings.Split(r.Line(explore.Result{States: r.States}), " | ")
		cells[0] = strings.TrimPrefix(cells[0], "| ")
		sections[sectionOf(r)] = append(sections[sectionOf(r)], cells)
	}
	require.Equal(t, len(sections), strings.Count(page, "<!-- generated: "))
	for name, rows := range sections {
		begin := "<!-- generated: " + name + " -->\n"
		before, rest, _ := strings.Cut(page, begin)
		_, after, found := strings.Cut(rest, "<!-- end -->")
		require.True(t, found, "expected the line %q, and then <!-- end -->", begin)
		page = before + begin + "\n" + tableOf(rows) + "\n<!-- end -->" + after
	}
	if *rewrite {
		require.NoError(t, os.WriteFile(pageFile, []byte(page), 0o644))
		return
	}
	require.Equal(t, page, string(text), "run bash .ci/renew")
}

func sectionOf(r setting.Row) string {
	switch {
	case r.Liar > 0:
		return "liars"
	case r.Part == setting.Machine || r.Part == setting.CASPaxos:
		return string(r.Part)
	case r.Edit != "":
		return "edits"
	case len(r.Reads) > 0:
		return "reads"
	case slices.Contains([]string{"crash-stop", "paxos", "winter", "summer", "fall"}, r.Variant):
		return "paper"
	}
	return "family"
}

// tableOf has the first cells of Row.Line, up to the states. A value that all rows share stands above the
// table, in place of its column.
func tableOf(rows [][]string) string {
	var shared []string
	lines := make([]string, 2+len(rows))
	for i, title := range []string{
		"part", "variant", "n", "bounds", "instances", "crashes, recoveries", "states",
	} {
		if !slices.ContainsFunc(rows, func(row []string) bool { return row[i] != rows[0][i] }) {
			if rows[0][i] != "" {
				shared = append(shared, title+": "+rows[0][i])
			}
			continue
		}
		lines[0] += "| " + title + " "
		lines[1] += "| --- "
		for n, row := range rows {
			lines[2+n] += "| " + row[i] + " "
		}
	}
	table := strings.Join(lines, "|\n") + "|\n"
	if len(shared) > 0 {
		table = "All rows have " + strings.Join(shared, "; ") + ".\n\n" + table
	}
	return table
}

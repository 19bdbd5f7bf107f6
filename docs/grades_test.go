package docs

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
)

// gradeTable has a row for each run of names with the same grade and limit.
func gradeTable(title, form string, list []catalog.Graded) string {
	text := fmt.Sprintf("\n## %s\n\n| | grade | what keeps it there |\n| --- | --- | --- |\n", title)
	var names []string
	for i, g := range list {
		names = append(names, fmt.Sprintf(form, g.Name))
		if i+1 == len(list) || list[i+1].Grade != g.Grade || list[i+1].Limit != g.Limit {
			row := fmt.Sprintf("| %s | %s | %s |\n", strings.Join(names, "; "), g.Grade, g.Limit)
			text, names = text+strings.Replace(row, "|  |", "| |", 1), nil
		}
	}
	return text
}

// The page ends with the grades of the catalog, and has no others.
func TestGrades(t *testing.T) {
	page, err := os.ReadFile("grades.md")
	require.NoError(t, err)
	tables := gradeTable("Seasons", "%#q", catalog.SeasonGrades()) +
		gradeTable("Engines of the store", "%#q", catalog.EngineGrades()) +
		gradeTable("Features", "%s", catalog.FeatureGrades())
	const firstTable = "\n## Seasons\n"
	head, found, _ := strings.Cut(string(page), firstTable)
	if *rewrite {
		require.NoError(t, os.WriteFile("grades.md", []byte(head+tables), 0o600))
		return
	}
	require.Equal(t, tables, firstTable+found, "run bash .ci/renew")
}

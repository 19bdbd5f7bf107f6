package testfile

import (
	"fmt"
	"path"
	"slices"
	"strings"
)

// Test is a test that hands the file Schedule to the function Check of Package.
type Test struct {
	Comment, Package, Check, Schedule string
	// Program has the seasons of the schedule's variant. It is empty if they are those of the paper.
	Program string
}

// Source is the file of the test.
func (t Test) Source() string {
	imports := []string{t.Package}
	body := fmt.Sprintf("{ %s.%s(t, %q) }", path.Base(t.Package), t.Check, t.Schedule)
	if t.Program != "" {
		imports = append(imports, "paxon/seasons/catalog")
		body = fmt.Sprintf(`{
	known, err := catalog.New() // Give it the seasons that %s gives to command.Main.
	if err != nil {
		t.Fatal(err)
	}
	%s.In(known).%s(t, %q)
}`, t.Program, path.Base(t.Package), t.Check, t.Schedule)
	}
	slices.Sort(imports)
	return fmt.Sprintf(`package violation_test

import (
	"testing"

	"%s"
)

// %s
func TestSchedule(t *testing.T) %s
`, strings.Join(imports, "\"\n\t\""), t.Comment, body)
}

package laws

import (
	"fmt"
	"go/ast"
	"go/build/constraint"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// HuntTag is the build tag of the tests that only .ci/hunt runs. The script .ci/run names each other tag.
const HuntTag = "hunt"

// Test is a test, an example or a fuzz target.
type Test struct {
	Dir, Name string
	Module    string // The folder of its go.mod.
	Tag       string // The build tag that it needs on Linux. It is empty if "go test" runs the test.
	Sweeps    bool   // Its body uses package sweep, so it has more cases with the HuntTag.

	at     Finding // Its place.
	builds bool    // Tag suffices.
}

// Tests lists the tests of a tree, in the order of their files.
func Tests(tree fs.FS) ([]Test, error) {
	sources, err := read(tree)
	return testsIn(tree, sources), err
}

var testName = regexp.MustCompile(`^(Test|Example|Fuzz)`)

func testsIn(tree fs.FS, sources []source) (tests []Test) {
	for _, s := range sources {
		if !s.isTest() {
			continue
		}
		dir := path.Dir(s.name)
		module := moduleOf(tree, dir)
		tag, builds := s.tag()
		for _, d := range s.syntax.Decls {
			if name, ok := nameOfTest(d); ok {
				tests = append(tests, Test{
					Dir: dir, Name: name, Module: module, Tag: tag, Sweeps: s.sweeps(d),
					at: s.finding(d.Pos(), ""), builds: builds,
				})
			}
		}
	}
	return tests
}

// nameOfTest returns the name of a declaration, if that is a test.
func nameOfTest(d ast.Decl) (string, bool) {
	f, ok := d.(*ast.FuncDecl)
	if !ok || f.Recv != nil || f.Name.Name == "TestMain" {
		return "", false
	}
	return f.Name.Name, testName.MatchString(f.Name.Name)
}

func moduleOf(tree fs.FS, dir string) string {
	for ; dir != "."; dir = path.Dir(dir) {
		if _, err := fs.Stat(tree, path.Join(dir, "go.mod")); err == nil {
			break
		}
	}
	return dir
}

var (
	buildLine = regexp.MustCompile(`(?m)^//go:build (.*)$`)
	word      = regexp.MustCompile(`\w+`)
)

// tag returns the one build tag that the file needs on Linux. The second result says that one is enough.
func (s source) tag() (string, bool) {
	line := buildLine.FindSubmatch(s.text[:s.fset.Position(s.syntax.Package).Offset])
	if line == nil {
		return "", true
	}
	condition, err := constraint.Parse(string(line[0]))
	if err != nil {
		return "", false
	}
	for _, tag := range append([]string{""}, word.FindAllString(string(line[1]), -1)...) {
		set := []string{tag, "linux", "unix"}
		if condition.Eval(func(name string) bool { return slices.Contains(set, name) }) {
			return tag, true
		}
	}
	return "", false
}

// Hidden finds the tests of a tree that no script runs, and the packages whose tests all need a build tag.
func Hidden(tree fs.FS) ([]Finding, error) {
	sources, err := read(tree)
	if err != nil {
		return nil, err
	}
	script, err := fs.ReadFile(tree, ".ci/run")
	if err != nil {
		return nil, err
	}
	runs := func(command string) bool {
		return regexp.MustCompile(`(?m)^[^#\n]*` + regexp.QuoteMeta(command) + `([ ;)]|$)`).Match(script)
	}
	halves := runs(".ci/tests plain") && runs(".ci/tests race") // Together they run the long tests.
	var found []Finding
	tests := testsIn(tree, sources)
	for _, t := range tests {
		switch {
		case !t.builds:
			t.at.Message = "needs several build tags, expected at most one"
		case t.Module != "." && !runs("module "+t.Module):
			t.at.Message = fmt.Sprintf("never runs: add a stage with \"module %s\" to .ci/run", t.Module)
		case t.Tag == "":
		case t.Tag != HuntTag && !runs("tagged "+t.Tag) && (t.Tag != "long" || !halves):
			t.at.Message = fmt.Sprintf("never runs: add a stage with \"tagged %s\" to .ci/run", t.Tag)
		case !slices.ContainsFunc(tests, func(o Test) bool { return o.Dir == t.Dir && o.Tag == "" }):
			t.at.Message = "needs a build tag, like all tests of its package: keep a quick one"
		}
		if t.at.Message != "" {
			t.at.Message = t.Name + " " + t.at.Message
			found = append(found, t.at)
		}
	}
	for _, s := range sources {
		found = append(found, s.checkSweeps()...)
		if s.isTest() {
			found = append(found, s.checkSwitches()...)
		}
	}
	return found, nil
}

// otherSwitch matches what could hide a check from the scripts. The submatch is the name of a flag.
var otherSwitch = regexp.MustCompile(`\btesting\.Short\(|\bflag\.Bool\("([^"]*)"|\bflag\.BoolVar\(`)

// harmless are the Boolean flags that hide no check: they write expected files, or shorten a failure.
var harmless = []string{"rewrite", "pin", "walk.shorten"}

func (s source) checkSwitches() (found []Finding) {
	for i, line := range strings.Split(string(s.text), "\n") {
		if m := otherSwitch.FindStringSubmatch(line); len(m) > 1 && !slices.Contains(harmless, m[1]) {
			found = append(found, Finding{
				s.name, i + 1,
				"a switch that no script sets: put the long test into a file with the build tag long or hunt",
			})
		}
	}
	return found
}

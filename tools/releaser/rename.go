package main

import (
	"errors"
	"go/format"
	"path"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"
)

// gallery is where a test has packages that are called like those of the module.
const gallery = "internal/tooling/laws/testdata/src/"

// placeholder stands for the path of a release in docs.
var placeholder = regexp.MustCompile(`\bMODULE\b`)

// rename gives the module of a tree, and the modules in its folders, another path.
func (t tree) rename(to string) error {
	from := modfile.ModulePath([]byte(t["go.mod"].text))
	if from == "" {
		return errors.New("the commit has no go.mod with a module: expected a clone of Paxon")
	}
	patterns := t.patterns(from)
	for name, f := range t {
		if path.Ext(name) == ".svg" || !utf8.ValidString(f.text) {
			continue // A picture shows what ran when it was made.
		}
		f.text = requirement(f.text, from, to)
		for _, p := range patterns {
			f.text = p.ReplaceAllString(f.text, "${1}"+to+"${2}")
		}
		if path.Ext(name) == ".md" {
			f.text = placeholder.ReplaceAllLiteralString(f.text, to)
		}
		if path.Ext(name) == ".go" {
			// Imports are sorted by path. A file that does not parse is so on purpose, for a test.
			if text, err := format.Source([]byte(f.text)); err == nil {
				f.text = string(text)
			}
		}
		t[name] = f
	}
	t.move(gallery+from+"/", gallery+to+"/")
	return nil
}

// patterns match the path of the module where it is meant, between two groups that stay. The names of
// files, such as cmd/paxon/main.go, may have it as well.
func (t tree) patterns(path string) []*regexp.Regexp {
	path = regexp.QuoteMeta(path)
	folders := []string{`\.\.\.`}
	for name := range t {
		if folder, _, below := strings.Cut(name, "/"); below && strings.HasSuffix(name, ".go") {
			folders = append(folders, regexp.QuoteMeta(folder)+`\b`)
		}
	}
	return []*regexp.Regexp{
		regexp.MustCompile(`(")` + path + `(/)`), // At the start of a string, as in an import.
		regexp.MustCompile(`(?m)(^|[^\w./$@:-])` + path + `(/(?:` + strings.Join(folders, "|") + `))`),
		// Where a tool is told of the module, by a file or by a program.
		regexp.MustCompile(`(?m)(module |go get |replace |-replace "?|module-path: |local-prefixes: \[)` +
			path + `(/|$|[^\w.-])`),
	}
}

// requirement gives each requirement of the module its path, and a version that may go with it.
func requirement(text, from, to string) string {
	_, major, _ := module.SplitPathVersion(to)
	version := module.PathMajorPrefix(major)
	if version == "" {
		version = "v0"
	}
	return regexp.MustCompile(`(?m)(require |^\t)`+regexp.QuoteMeta(from)+` v\d+\.0\.0\b`).
		ReplaceAllString(text, "${1}"+to+" "+version+".0.0")
}

// move gives a folder another name.
func (t tree) move(from, to string) {
	for name, f := range t {
		if below, in := strings.CutPrefix(name, from); in {
			delete(t, name)
			t[to+below] = f
		}
	}
}

package laws

import (
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// surfacePage lists each public package in the first column of a table, below one of two headings.
const surfacePage = "docs/packages.md"

var quotedPackage = regexp.MustCompile("`([^`]+)`")

// Unlisted compares the public packages of a module with the page that lists them as supported or as
// tooling. It returns a sentence for each package that is missing or listed twice, and for each stale entry.
func Unlisted(module fs.FS) ([]string, error) {
	public, err := PublicPackages(module)
	if err != nil {
		return nil, err
	}
	page, err := fs.ReadFile(module, surfacePage)
	if err != nil {
		return nil, err
	}
	var found []string
	listed := map[string]bool{}
	for _, p := range listedPackages(string(page)) {
		switch {
		case listed[p]:
			found = append(found, fmt.Sprintf("%s lists %s twice: expected one entry", surfacePage, p))
		case !public[p]:
			found = append(found,
				fmt.Sprintf("%s lists %s, which is no public package: remove the entry", surfacePage, p))
		}
		listed[p] = true
	}
	for _, p := range slices.Sorted(maps.Keys(public)) {
		if !listed[p] {
			found = append(found, fmt.Sprintf("%s is public, and %s lacks it: move it below a folder "+
				"internal, or list it as supported or as tooling", p, surfacePage))
		}
	}
	return found, nil
}

// listedPackages returns the entries of both lists.
func listedPackages(page string) (all []string) {
	inList := false
	for line := range strings.Lines(page) {
		if heading, is := strings.CutPrefix(strings.TrimSpace(line), "## "); is {
			inList = heading == "Supported" || heading == "Tooling"
		}
		if row, is := strings.CutPrefix(line, "|"); is && inList {
			cell, _, _ := strings.Cut(row, "|")
			for _, match := range quotedPackage.FindAllStringSubmatch(cell, -1) {
				all = append(all, match[1])
			}
		}
	}
	return all
}

// PublicPackages returns the folders whose package another module can import, whatever the build tags are.
func PublicPackages(module fs.FS) (map[string]bool, error) {
	public := map[string]bool{}
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
			return err
		case entry.IsDir() && !importable(module, name):
			return fs.SkipDir
		case path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") || public[path.Dir(name)]:
			return nil
		}
		text, err := fs.ReadFile(module, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, text, parser.PackageClauseOnly)
		if err == nil && file.Name.Name != "main" {
			public[path.Dir(name)] = true
		}
		return err
	})
	return public, err
}

// importable reports whether a folder may have public packages of this module.
func importable(module fs.FS, dir string) bool {
	name := path.Base(dir)
	_, err := fs.Stat(module, path.Join(dir, "go.mod"))
	foreign := name == "testdata" || name == "node_modules"
	return err != nil && name != "internal" && !foreign && name[0] != '.' && name[0] != '_'
}

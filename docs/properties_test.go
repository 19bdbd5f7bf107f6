package docs

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// property is a name that a checker reports.
type property struct {
	name, dir string
	comment   string // The first sentence of the comment at its constant.
}

// definitions has the rows of the package comments, by directory and name.
type definitions map[[2]string]string

var (
	coded   = regexp.MustCompile(`^([A-Z]{1,2}\d{1,2}|[A-Z]{2,3}) [A-Z][a-z]`)
	quoted  = regexp.MustCompile(`\(([A-Z]{2}\d{1,2} [A-Z][a-z]+)\)`) // As in an error of paxon torture.
	defined = regexp.MustCompile(`(?m)^//\t([A-Z]+\d* +\S.*?|\S.*?)  +(\S.*(?:\n//\t +\S.*)*)`)
	lead    = regexp.MustCompile(`^.*?(?:says|is the property) that `)
)

func words(text string) string { return strings.Join(strings.Fields(text), " ") }

// readProperties finds the constants that name properties, in all packages that a command may run.
func readProperties(t *testing.T) (all []property, rows definitions) {
	t.Helper()
	rows = definitions{}
	others := []string{
		"bench", "examples", "tools", "internal/harness/walk", "internal/tooling/scope",
		"teach", "internal/tooling/lockstep", // A lab prints the meaning beside each name.
	}
	require.NoError(t, fs.WalkDir(os.DirFS(".."), ".", func(file string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && file != "." && (slices.Contains(others, file) || d.Name() == "testdata" ||
			d.Name()[0] == '.'):
			return fs.SkipDir
		case path.Ext(file) != ".go" || strings.HasSuffix(file, "_test.go"):
			return nil
		}
		text, dir := fileText(t, "../"+file), path.Dir(file)
		if d.Name() == "doc.go" {
			for _, m := range defined.FindAllStringSubmatch(text, -1) {
				rows[[2]string{dir, words(m[1])}] = words(strings.ReplaceAll(m[2], "//", ""))
			}
		} else if strings.HasPrefix(dir, "internal/tooling/torture") {
			for _, m := range quoted.FindAllStringSubmatch(text, -1) {
				all = append(all, property{name: m[1], dir: dir})
			}
		}
		if strings.Contains(text, "const") {
			all = append(all, constants(t, dir, text)...)
		}
		return nil
	}))
	return all, rows
}

// constants lists the strings of a file that begin with a code, or whose declaration speaks of properties.
func constants(t *testing.T, dir, text string) (all []property) {
	t.Helper()
	f, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ParseComments|parser.SkipObjectResolution)
	require.NoError(t, err, dir)
	for _, decl := range f.Decls {
		block, is := decl.(*ast.GenDecl)
		if !is || block.Tok != token.CONST {
			continue
		}
		for _, spec := range block.Specs {
			c, _ := spec.(*ast.ValueSpec)
			if len(c.Values) != 1 || !c.Names[0].IsExported() {
				continue
			}
			literal, is := c.Values[0].(*ast.BasicLit)
			if !is || literal.Kind != token.STRING {
				continue
			}
			name, _ := strconv.Unquote(literal.Value)
			comment := cmp.Or(c.Doc, c.Comment)
			if !block.Lparen.IsValid() {
				comment = block.Doc
			}
			if coded.MatchString(name) || strings.Contains(block.Doc.Text(), "propert") {
				sentence, _, _ := strings.Cut(lead.ReplaceAllString(words(comment.Text()), ""), ". ")
				all = append(all, property{name, dir, strings.ReplaceAll(sentence, ", and that ", ", and ")})
			}
		}
	}
	return all
}

// depth counts the folders above a package. The kill board only groups packages, so it does not count.
func depth(dir string) int { return strings.Count(strings.Replace(dir, "/killboard/", "/", 1), "/") }

// explain returns the meaning of a property, and the package that defines it. A code means the same in all
// packages. The shortest path then has its definition, and the others refer to it.
func (rows definitions) explain(p property) (meaning, dir string) {
	for _, key := range slices.SortedFunc(maps.Keys(rows), func(a, b [2]string) int {
		return cmp.Or(depth(a[0])-depth(b[0]), cmp.Compare(a[0], b[0]))
	}) {
		if key[1] == p.name && (key[0] == p.dir || coded.MatchString(p.name)) &&
			!strings.HasPrefix(rows[key], "as ") {
			return rows[key], key[0]
		}
	}
	return p.comment, p.dir
}

func TestPropertiesAreExplained(t *testing.T) {
	all, rows := readProperties(t)
	lines, explained := map[string]string{}, map[string]bool{}
	for _, p := range all {
		meaning, dir := rows.explain(p)
		key := p.name + "\t" + dir
		if coded.MatchString(p.name) || strings.HasPrefix(p.name, "Hygiene") {
			key = p.name
		}
		if meaning != "" && lines[key] == "" {
			meaning = strings.ToUpper(meaning[:1]) + strings.TrimSuffix(meaning[1:], ".")
			lines[key] = fmt.Sprintf("| %s | %s. | %#q |\n", p.name, meaning, dir)
		}
		explained[key] = lines[key] != ""
	}
	for key, is := range explained {
		if !is {
			t.Errorf("%s has no meaning: expected a row in doc.go, or a comment at its constant", key)
		}
	}
	table := "| property | meaning | package |\n| --- | --- | --- |\n"
	padded := func(key string) string { // TT10 follows TT9.
		return regexp.MustCompile(`\d+`).ReplaceAllStringFunc(key, func(n string) string {
			return fmt.Sprintf("%02s", n)
		})
	}
	for _, codes := range []bool{true, false} {
		for _, key := range slices.SortedFunc(maps.Keys(lines), func(a, b string) int {
			return cmp.Compare(padded(a), padded(b))
		}) {
			if coded.MatchString(key) == codes {
				table += lines[key]
			}
		}
	}
	head, has, _ := strings.Cut(fileText(t, "properties.md"), "| property |")
	if *rewrite {
		require.NoError(t, os.WriteFile("properties.md", []byte(head+table), 0o600))
		return
	}
	require.Equal(t, table, "| property |"+has, "expected: bash .ci/renew")
}

//go:build upgrade

package docs

import (
	"go/ast"
	"go/doc"
	"go/parser"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/builds"
)

// declared has the names of public packages as a page writes them: package.Name and Type.Member.
type declared map[string]bool

func declaredIn(t *testing.T, tree string) declared {
	t.Helper()
	all, positions, packages := declared{}, token.NewFileSet(), map[string][]*ast.File{}
	err := fs.WalkDir(os.DirFS(tree), ".", func(name string, entry fs.DirEntry, err error) error {
		if slices.Contains([]string{".git", "internal", "testdata", "node_modules"}, path.Base(name)) &&
			entry.IsDir() {
			return fs.SkipDir
		}
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(positions, filepath.Join(tree, name), nil, 0)
		if err == nil && file.Name.Name != "main" {
			all.addFile(file)
			packages[path.Dir(name)] = append(packages[path.Dir(name)], file)
		}
		return err
	})
	require.NoError(t, err)
	for _, files := range packages {
		all.addPromoted(t, positions, files)
	}
	return all
}

// addPromoted adds the methods that the types of a package get from an embedded unexported type.
func (d declared) addPromoted(t *testing.T, positions *token.FileSet, files []*ast.File) {
	t.Helper()
	p, err := doc.NewFromFiles(positions, files, "")
	require.NoError(t, err)
	for _, owner := range p.Types {
		for _, method := range owner.Methods {
			d[owner.Name+"."+method.Name] = true
		}
	}
}

func (d declared) add(owner *ast.Ident, names ...*ast.Ident) {
	for _, name := range names {
		d[owner.Name+"."+name.Name] = true
	}
}

// addMembers leaves out unexported types. A page that writes net.Send means a variable, and no type net.
func (d declared) addMembers(owner *ast.Ident, names ...*ast.Ident) {
	if owner.IsExported() {
		d.add(owner, names...)
	}
}

func (d declared) addFile(file *ast.File) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.ValueSpec:
			d.add(file.Name, n.Names...)
		case *ast.TypeSpec:
			d.add(file.Name, n.Name)
			for _, member := range membersOf(n.Type) {
				d.addMembers(n.Name, member.Names...)
			}
		case *ast.FuncDecl:
			if n.Recv == nil {
				d.add(file.Name, n.Name)
			} else {
				d.addMembers(typeName(n.Recv.List[0].Type), n.Name)
			}
		}
		return false
	})
}

func membersOf(t ast.Expr) []*ast.Field {
	switch t := t.(type) {
	case *ast.StructType:
		return t.Fields.List
	case *ast.InterfaceType:
		return t.Methods.List
	}
	return nil
}

// typeName returns the T of a receiver such as *T[M].
func typeName(receiver ast.Expr) *ast.Ident {
	for n := range ast.Preorder(receiver) {
		if name, ok := n.(*ast.Ident); ok {
			return name
		}
	}
	return nil
}

// shownIn returns each pair such as node.Open or Config.Peers in the pages for users.
func shownIn(t *testing.T, tree string) []string {
	t.Helper()
	forContributors := []string{"design.md", "formats.md", "performance-notes.md", "release.md", "testing.md"}
	pages, err := filepath.Glob(filepath.Join(tree, "docs", "*.md"))
	require.NoError(t, err)
	shown := map[string]bool{}
	for _, page := range append(pages, filepath.Join(tree, "README.md")) {
		if slices.Contains(forContributors, filepath.Base(page)) {
			continue
		}
		for _, dotted := range regexp.MustCompile(`\w+(\.[A-Z]\w*)+`).FindAllString(fileText(t, page), -1) {
			names := strings.Split(dotted, ".")
			for i := range names[1:] {
				shown[names[i]+"."+names[i+1]] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(shown))
}

// The manual shows most names in its text, and not in a whole file that could be compiled.
func TestTheNamesInTheManualOfTheLastReleaseExist(t *testing.T) {
	tree := builds.ReleasedTree(t)
	then, now := declaredIn(t, tree), declaredIn(t, "..")
	promised := slices.DeleteFunc(shownIn(t, tree), func(name string) bool { return !then[name] })
	require.Subset(t, promised, []string{"node.Open", "tob.Position", "Config.Peers", "Replica.Backup"})

	steps := fileText(t, "../CHANGELOG.md")
	for _, name := range promised {
		if !now[name] && !strings.Contains(steps, "`"+name+"` is gone") {
			t.Errorf("the last release shows %s: keep it, or write \"`%[1]s` is gone\" and the step that "+
				"replaces it into CHANGELOG.md", name)
		}
	}
}

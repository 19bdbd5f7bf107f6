package laws

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strings"
)

// Finding is something in the source that breaks a law.
type Finding struct {
	File    string // Path from the root of the tree, with slashes.
	Line    int    // From 1.
	Message string // What is there, what was expected and what to do.
}

// String writes a finding as file:line: message.
func (f Finding) String() string { return fmt.Sprintf("%s:%d: %s", f.File, f.Line, f.Message) }

// source is one Go file.
type source struct {
	name   string // Path from the root of the tree.
	text   []byte
	fset   *token.FileSet
	syntax *ast.File
}

// read parses the Go files of a tree, except those in testdata, node_modules and hidden folders.
func read(tree fs.FS) ([]source, error) {
	var sources []source
	err := fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() {
			foreign := entry.Name() == "testdata" || entry.Name() == "node_modules"
			if name != "." && (strings.HasPrefix(entry.Name(), ".") || foreign) {
				return fs.SkipDir
			}
			return nil
		}
		if path.Ext(name) != ".go" {
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		fset := token.NewFileSet()
		syntax, err := parser.ParseFile(fset, name, text, parser.ParseComments|parser.SkipObjectResolution)
		sources = append(sources, source{name, text, fset, syntax})
		return err
	})
	return sources, err
}

func (s source) isTest() bool { return strings.HasSuffix(s.name, "_test.go") }

func (s source) finding(pos token.Pos, format string, args ...any) Finding {
	return Finding{s.name, s.fset.Position(pos).Line, fmt.Sprintf(format, args...)}
}

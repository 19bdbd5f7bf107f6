package laws

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"

	"golang.org/x/tools/go/analysis"
)

// The compiler's export data changes with Go, so a library that reads it fails with each later Go. This file
// uses only the importer that comes with the toolchain of this program. If the installed Go is a later one,
// that may fail too. The imports are then checked from their source.

// Package is a package with its syntax and its types.
type Package struct {
	Path string
	Fset *token.FileSet
	pass analysis.Pass
}

// Breaches returns the findings of some laws.
func (p *Package) Breaches(laws ...*analysis.Analyzer) (found []analysis.Diagnostic, err error) {
	for _, law := range laws {
		pass := p.pass
		pass.Analyzer = law
		pass.Report = func(d analysis.Diagnostic) { found = append(found, d) }
		if _, err := law.Run(&pass); err != nil {
			return nil, err
		}
	}
	return found, nil
}

// listed is a package as go list describes it.
type listed struct {
	ImportPath, Dir, Export           string
	DepOnly                           bool
	ImportMap                         map[string]string
	GoFiles                           []string
	IgnoredGoFiles, IgnoredOtherFiles []string
	CgoFiles, CFiles, CXXFiles        []string
	HFiles, SFiles, SysoFiles         []string
}

func (l *listed) paths(lists ...[]string) (paths []string) {
	for _, name := range slices.Concat(lists...) {
		paths = append(paths, filepath.Join(l.Dir, name))
	}
	return paths
}

// loader checks the types of the packages that one go list has named.
type loader struct {
	fset     *token.FileSet
	all      []*listed
	byPath   map[string]*listed
	imported map[string]*types.Package // Those that were checked from their source.
}

// Load returns the packages that match some patterns, which must compile. GoCommand makes the go command with
// some arguments. The patterns may begin with flags of go build.
func Load(goCommand func(args ...string) *exec.Cmd, patterns ...string) ([]*Package, error) {
	l, err := list(goCommand, patterns)
	if err != nil {
		return nil, err
	}
	return l.load()
}

func (l *loader) load() ([]*Package, error) {
	found, err := l.check(importer.ForCompiler(l.fset, "gc", l.openExport))
	if err != nil {
		found, err = l.check(importFunc(l.fromSource))
	}
	if err != nil {
		return nil, fmt.Errorf("%w; this program was built with %s: build it with the installed Go",
			err, runtime.Version())
	}
	return found, nil
}

func list(goCommand func(args ...string) *exec.Cmd, patterns []string) (*loader, error) {
	var complaints bytes.Buffer
	command := goCommand(slices.Concat([]string{"list", "-deps", "-export", "-json"}, patterns)...)
	command.Stderr = &complaints
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("go list: %w: %s", err, complaints.Bytes())
	}
	l := &loader{
		fset: token.NewFileSet(), byPath: map[string]*listed{}, imported: map[string]*types.Package{},
	}
	for objects := json.NewDecoder(bytes.NewReader(out)); objects.More(); {
		p := new(listed)
		if err := objects.Decode(p); err != nil {
			return nil, fmt.Errorf("the output of go list: %w", err)
		}
		l.all, l.byPath[p.ImportPath] = append(l.all, p), p
	}
	return l, nil
}

// check returns the packages that the patterns have matched.
func (l *loader) check(imports types.Importer) (found []*Package, err error) {
	defer func() {
		if why := recover(); why != nil { // The importer panics on some data of a later Go.
			err = fmt.Errorf("read the imports: %v", why)
		}
	}()
	for _, p := range l.all {
		if p.DepOnly {
			continue
		}
		files, err := l.parse(p, parser.ParseComments)
		if err != nil {
			return nil, err
		}
		info := &types.Info{
			Types: map[ast.Expr]types.TypeAndValue{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
			Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{},
			Instances: map[*ast.Ident]types.Instance{}, Implicits: map[ast.Node]types.Object{},
		}
		config := types.Config{Importer: imports}
		checked, err := config.Check(p.ImportPath, l.fset, files, info)
		if err != nil {
			return nil, err
		}
		found = append(found, &Package{Path: p.ImportPath, Fset: l.fset, pass: analysis.Pass{
			Fset: l.fset, Files: files, Pkg: checked, TypesInfo: info,
			IgnoredFiles: p.paths(p.IgnoredGoFiles, p.IgnoredOtherFiles),
			OtherFiles:   p.paths(p.CgoFiles, p.CFiles, p.CXXFiles, p.HFiles, p.SFiles, p.SysoFiles),
		}})
	}
	return found, nil
}

// parse returns as much of a package as can be parsed.
func (l *loader) parse(p *listed, mode parser.Mode) (files []*ast.File, err error) {
	for _, path := range p.paths(p.GoFiles) {
		file, wrong := parser.ParseFile(l.fset, path, nil, mode|parser.SkipObjectResolution)
		if err = errors.Join(err, wrong); file != nil {
			files = append(files, file)
		}
	}
	return files, err
}

func (l *loader) openExport(path string) (io.ReadCloser, error) {
	if l.byPath[path] == nil {
		return nil, fmt.Errorf("go list has not named %s", path)
	}
	return os.Open(l.byPath[path].Export)
}

// fromSource checks the declarations of an imported package. It ignores their errors, because the library of
// a later Go may use language that this program does not know. The importing package shows if that matters.
func (l *loader) fromSource(path string) (*types.Package, error) {
	p := l.byPath[path]
	switch {
	case path == "unsafe":
		return types.Unsafe, nil
	case p == nil:
		return nil, fmt.Errorf("go list has not named %s", path)
	case l.imported[path] != nil:
		return l.imported[path], nil
	}
	files, _ := l.parse(p, 0)
	config := types.Config{IgnoreFuncBodies: true, Error: func(error) {}}
	config.Importer = importFunc(func(path string) (*types.Package, error) {
		return l.fromSource(cmp.Or(p.ImportMap[path], path))
	})
	l.imported[path], _ = config.Check(path, l.fset, files, nil)
	return l.imported[path], nil
}

type importFunc func(path string) (*types.Package, error)

func (f importFunc) Import(path string) (*types.Package, error) { return f(path) }

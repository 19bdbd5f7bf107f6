package laws

import (
	"bytes"
	"fmt"
	"go/ast"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
)

// MaxFigureLines is how many lines a file figure.go may have.
const MaxFigureLines = 150

// Figure says what the file figure.go of a package may use without the mark "Beyond".
type Figure struct {
	Variables []string // The fields that stand for variables of the figure.
	Core      []string // The files that carry out its steps, besides figure.go.
}

// Check holds the figure.go in the folder of a package to the laws of a figure.
func (f Figure) Check(folder fs.FS) ([]Finding, error) {
	sources, err := read(folder)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(sources, func(s source) bool { return s.name == "figure.go" })
	if i < 0 {
		return nil, fmt.Errorf("figure.go: %w", fs.ErrNotExist)
	}
	s := sources[i]
	found := slices.Concat(s.checkOrder(), s.checkVariables(f.Variables), s.checkBeyond(f.core(sources)))
	if lines := bytes.Count(s.text, []byte("\n")); lines > MaxFigureLines {
		found = append(found, Finding{s.name, lines, fmt.Sprintf(
			"%d lines, expected at most %d: move what the figure does not have", lines, MaxFigureLines)})
	}
	return found, nil
}

// core has the functions, methods and fields that the core declares.
func (f Figure) core(sources []source) map[string]bool {
	names := map[string]bool{}
	for _, s := range sources {
		if s.name != "figure.go" && !slices.Contains(f.Core, s.name) {
			continue
		}
		for node := range ast.Preorder(s.syntax) {
			switch node := node.(type) {
			case *ast.FuncDecl:
				names[node.Name.Name] = true
			case *ast.Field:
				for _, name := range node.Names {
					names[name.Name] = true
				}
			}
		}
	}
	return names
}

var citedLine = regexp.MustCompile(`\(lines? (\d+)`)

func (s source) checkOrder() (found []Finding) {
	last := 0
	for _, declared := range s.syntax.Decls {
		f, is := declared.(*ast.FuncDecl)
		if !is {
			continue
		}
		line := -1
		if m := citedLine.FindStringSubmatch(f.Doc.Text()); m != nil {
			line, _ = strconv.Atoi(m[1])
		}
		if line < last {
			found = append(found, s.finding(f.Pos(), "the comment of %s: expected \"(line N)\" with an N of "+
				"%d or more; a function that the figure does not have goes elsewhere", f.Name, last))
		}
		last = max(last, line)
	}
	return found
}

func (s source) checkVariables(variables []string) (found []Finding) {
	for node := range ast.Preorder(s.syntax) {
		var targets []ast.Expr
		switch node := node.(type) {
		case *ast.AssignStmt:
			targets = node.Lhs
		case *ast.IncDecStmt:
			targets = []ast.Expr{node.X}
		}
		for _, target := range targets {
			if element, is := target.(*ast.IndexExpr); is {
				target = element.X
			}
			if field, is := target.(*ast.SelectorExpr); is && !slices.Contains(variables, field.Sel.Name) {
				found = append(found, s.finding(field.Pos(),
					"%s is no variable of the figure: change it in a call that is marked Beyond", field.Sel))
			}
		}
	}
	return found
}

// checkBeyond goes by names. Exported ones are those of other parts.
func (s source) checkBeyond(core map[string]bool) (found []Finding) {
	lines := bytes.Split(s.text, []byte("\n"))
	for node := range ast.Preorder(s.syntax) {
		used, is := node.(*ast.SelectorExpr)
		if !is || used.Sel.IsExported() || core[used.Sel.Name] {
			continue
		}
		if !bytes.Contains(lines[s.fset.Position(used.Sel.Pos()).Line-1], []byte("// Beyond: ")) {
			found = append(found, s.finding(used.Sel.Pos(),
				"%s is not of the core: make it one call, with the comment \"Beyond: \" and why", used.Sel))
		}
	}
	return found
}

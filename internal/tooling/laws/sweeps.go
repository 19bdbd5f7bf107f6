package laws

import (
	"go/ast"
	"strings"
)

// sweepImport is the file's name for package sweep. It is empty if the file does not import that.
func (s source) sweepImport() string {
	for _, imported := range s.syntax.Imports {
		if !strings.HasSuffix(imported.Path.Value, `/internal/harness/sweep"`) {
			continue
		}
		if imported.Name != nil {
			return imported.Name.Name
		}
		return "sweep"
	}
	return ""
}

// sweeps reports whether a declaration uses package sweep.
func (s source) sweeps(d ast.Decl) bool {
	name := s.sweepImport()
	if name == "" {
		return false
	}
	for node := range ast.Preorder(d) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if owner, ok := selector.X.(*ast.Ident); ok && owner.Name == name {
				return true
			}
		}
	}
	return false
}

// checkSweeps finds the uses of package sweep that the hunt would overlook.
func (s source) checkSweeps() (found []Finding) {
	const message = "the hunt overlooks package sweep here: call it in the test, and pass the result"
	for _, d := range s.syntax.Decls {
		if _, isTest := nameOfTest(d); !isTest && s.sweeps(d) {
			found = append(found, s.finding(d.Pos(), message))
		}
	}
	return found
}

package laws

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
)

// Learner reports what a learner's part must not do, beyond the findings of Analyzer.
var Learner = &analysis.Analyzer{
	Name: "learner",
	Doc:  "report global state, and uses of Paxon's finished parts",
	Run:  runLearner,
}

// lent are the packages of Paxon that a learner may import, with the functions that the learner may call.
var lent = map[string][]string{
	"paxon/process":        {"Majority", "DiskOf", "Push"},
	"paxon/retransmit":     {"NewTicket"},
	"paxon/seasons":        {"Meet"},
	"paxon/register":       nil,
	"paxon/consensus":      nil,
	"paxon/omega":          nil,
	"paxon/leader":         nil,
	"paxon/teach/labs/kit": {"Log"},
}

func runLearner(pass *analysis.Pass) (any, error) {
	for _, file := range pass.Files {
		for _, spec := range file.Imports {
			imported := pass.TypesInfo.PkgNameOf(spec).Imported().Path()
			if _, ok := lent[imported]; !ok && strings.HasPrefix(imported, "paxon/") {
				pass.Reportf(spec.Pos(), "import of %s: a part sees only the protocol packages and the kit",
					spec.Path.Value)
			}
		}
		for _, decl := range file.Decls {
			checkGlobal(pass, decl)
		}
		for node := range ast.Preorder(file) {
			if id, is := node.(*ast.Ident); is {
				checkBorrowed(pass, id)
			}
		}
	}
	return nil, nil
}

func checkBorrowed(pass *analysis.Pass, id *ast.Ident) {
	if used := pass.TypesInfo.Uses[id]; isFunction(used) {
		if functions, ok := lent[used.Pkg().Path()]; ok && !slices.Contains(functions, id.Name) {
			pass.Reportf(id.Pos(), "%s.%s belongs to Paxon's finished parts: write your own",
				path.Base(used.Pkg().Path()), id.Name)
		}
	}
}

func checkGlobal(pass *analysis.Pass, decl ast.Decl) {
	if f, is := decl.(*ast.FuncDecl); is && f.Recv == nil && f.Name.Name == "init" {
		pass.Reportf(f.Pos(), "init: a part begins in its constructor")
	}
	variables, is := decl.(*ast.GenDecl)
	if !is || variables.Tok != token.VAR {
		return
	}
	for _, spec := range variables.Specs {
		for _, id := range spec.(*ast.ValueSpec).Names {
			if id.Name != "_" || calls(pass, spec) { // An assertion of an interface is harmless.
				pass.Reportf(id.Pos(), "global variable %s: all processes would share it, "+
					"even across crashes; use a field, a constant or a function", id.Name)
			}
		}
	}
}

// calls says whether a declaration calls a function.
func calls(pass *analysis.Pass, spec ast.Spec) bool {
	for node := range ast.Preorder(spec) {
		if call, is := node.(*ast.CallExpr); is && !pass.TypesInfo.Types[call.Fun].IsType() {
			return true
		}
	}
	return false
}

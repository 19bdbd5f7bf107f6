package main

import (
	"context"
	"crypto/sha256"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"golang.org/x/tools/go/packages"
)

// mutant is the package with one operator replaced.
type mutant struct {
	id     int    // The index in source.mutants.
	name   string // File, function and a hash of the change. Edits elsewhere leave the name as it is.
	file   string // The path from the root of the module.
	line   int
	change string // The expression or statement, with the replacement: "a [< → <=] b".
	to     token.Token
}

// excerpt matches a replacement and the code next to it.
var excerpt = regexp.MustCompile(`.{0,50}\[\S+ → \S+\].{0,50}`)

func (m mutant) String() string {
	return fmt.Sprintf("%s line %d: %s", m.name, m.line, excerpt.FindString(m.change))
}

// source is a package with its mutants.
type source struct {
	*packages.Package
	texts     map[*ast.File][]byte
	mutants   []mutant
	at        map[ast.Node][]mutant // In the order of replacements.
	notViable int                   // The number of replacements that do not compile.
}

// replacements returns the operators that take the place of op.
func replacements(op token.Token) []token.Token {
	return map[token.Token][]token.Token{
		token.LSS: {token.GEQ, token.LEQ}, token.LEQ: {token.GTR, token.LSS},
		token.GTR: {token.LEQ, token.GEQ}, token.GEQ: {token.LSS, token.GTR},
		token.EQL: {token.NEQ}, token.NEQ: {token.EQL},
		token.LAND: {token.LOR}, token.LOR: {token.LAND},
		token.ADD: {token.SUB}, token.SUB: {token.ADD},
		token.MUL: {token.QUO}, token.QUO: {token.MUL}, token.REM: {token.MUL},
		token.AND: {token.OR}, token.OR: {token.AND}, token.XOR: {token.AND}, token.AND_NOT: {token.AND},
		token.SHL: {token.SHR}, token.SHR: {token.SHL},
		token.INC: {token.DEC}, token.DEC: {token.INC},
		token.BREAK: {token.CONTINUE}, token.CONTINUE: {token.BREAK},

		token.ADD_ASSIGN:     {token.SUB_ASSIGN, token.ASSIGN},
		token.SUB_ASSIGN:     {token.ADD_ASSIGN, token.ASSIGN},
		token.MUL_ASSIGN:     {token.QUO_ASSIGN, token.ASSIGN},
		token.QUO_ASSIGN:     {token.MUL_ASSIGN, token.ASSIGN},
		token.REM_ASSIGN:     {token.MUL_ASSIGN, token.ASSIGN},
		token.AND_ASSIGN:     {token.OR_ASSIGN, token.ASSIGN},
		token.OR_ASSIGN:      {token.AND_ASSIGN, token.ASSIGN},
		token.XOR_ASSIGN:     {token.AND_ASSIGN, token.ASSIGN},
		token.AND_NOT_ASSIGN: {token.AND_ASSIGN, token.ASSIGN},
		token.SHL_ASSIGN:     {token.SHR_ASSIGN, token.ASSIGN},
		token.SHR_ASSIGN:     {token.SHL_ASSIGN, token.ASSIGN},
	}[op]
}

// load finds the mutants of the package in the folder dir of the module at root.
func load(ctx context.Context, root, dir string) (*source, error) {
	config := packages.Config{Context: ctx, Dir: root, Mode: packages.LoadSyntax}
	found, err := packages.Load(&config, "./"+dir)
	if err != nil {
		return nil, err
	}
	if len(found[0].Errors) > 0 {
		return nil, found[0].Errors[0]
	}
	s := &source{Package: found[0], texts: map[*ast.File][]byte{}, at: map[ast.Node][]mutant{}}
	for _, file := range s.Syntax {
		name := s.Fset.File(file.Pos()).Name()
		if s.texts[file], err = os.ReadFile(name); err != nil {
			return nil, err
		}
		s.find(file, path.Join(dir, filepath.Base(name)))
	}
	return s, nil
}

func (s *source) find(file *ast.File, name string) {
	seen := map[string]int{} // Equal changes in one function differ in their number.
	for _, declaration := range file.Decls {
		function := "var"
		if f, ok := declaration.(*ast.FuncDecl); ok {
			function = f.Name.Name
		}
		for node := range ast.Preorder(declaration) {
			op, pos := s.operator(node)
			if op == nil {
				continue
			}
			for _, to := range replacements(*op) {
				if !s.viable(node, op, to) {
					s.notViable++
					continue
				}
				change := strings.Join(strings.Fields(fmt.Sprintf("%s [%s → %s] %s",
					s.text(file, node.Pos(), pos), *op, to,
					s.text(file, pos+token.Pos(len(op.String())), node.End()))), " ")
				seen[function+change]++
				hash := sha256.Sum256(fmt.Append(nil, change, seen[function+change]))
				m := mutant{
					id: len(s.mutants), name: fmt.Sprintf("%s:%s:%x", name, function, hash[:3]),
					file: name, line: s.Fset.Position(pos).Line, change: change, to: to,
				}
				s.mutants, s.at[node] = append(s.mutants, m), append(s.at[node], m)
			}
		}
	}
}

func (s *source) text(file *ast.File, from, to token.Pos) []byte {
	return s.texts[file][from-file.FileStart : to-file.FileStart]
}

// operator returns the operator of a node and its position, or nil if no switch can replace it.
func (s *source) operator(node ast.Node) (*token.Token, token.Pos) {
	switch n := node.(type) {
	case *ast.BinaryExpr:
		if !s.fixed(n) {
			return &n.Op, n.OpPos
		}
	case *ast.UnaryExpr:
		if n.Op == token.SUB && !s.fixed(n) {
			return &n.Op, n.OpPos
		}
	case *ast.AssignStmt:
		return &n.Tok, n.TokPos
	case *ast.IncDecStmt:
		return &n.Tok, n.TokPos
	case *ast.BranchStmt:
		return &n.Tok, n.TokPos
	}
	return nil, token.NoPos
}

// fixed reports whether e is no value of its own type: a constant, a shifted constant, or a union of types.
// A call cannot stand in for such an expression.
func (s *source) fixed(e ast.Expr) bool {
	if t := s.TypesInfo.Types[e]; t.Value != nil || !t.IsValue() && !t.IsNil() {
		return true
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.BinaryExpr:
		return s.fixed(e.X) && (e.Op == token.SHL || e.Op == token.SHR || s.fixed(e.Y))
	case *ast.UnaryExpr:
		return s.fixed(e.X)
	}
	return false
}

// viable reports whether the package compiles with the operator to in the place of *op.
func (s *source) viable(node ast.Node, op *token.Token, to token.Token) bool {
	// The type checker takes long, so it gets only the doubtful cases.
	switch n := node.(type) {
	case *ast.BinaryExpr:
		if t, ok := s.TypesInfo.TypeOf(n).Underlying().(*types.Basic); ok {
			return t.Info()&types.IsString == 0
		}
	case *ast.AssignStmt:
		t, ok := s.TypesInfo.TypeOf(n.Lhs[0]).Underlying().(*types.Basic)
		if ok && t.Info()&types.IsNumeric != 0 && *op != token.SHL_ASSIGN && *op != token.SHR_ASSIGN {
			return true
		}
	case *ast.UnaryExpr, *ast.IncDecStmt:
		return true
	}
	defer func(original token.Token) { *op = original }(*op)
	*op = to
	_, err := (&types.Config{Importer: s}).Check(s.PkgPath, s.Fset, s.Syntax, nil)
	return err == nil
}

// Import implements types.Importer.
func (s *source) Import(name string) (*types.Package, error) {
	for _, p := range s.Types.Imports() {
		if p.Path() == name {
			return p, nil
		}
	}
	return nil, fmt.Errorf("%s does not import %s", s.PkgPath, name)
}

package main

import (
	_ "embed"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/token"
	"os"
	"path/filepath"
	"strings"
)

//go:embed switch.go.txt
var switches string

// overlay writes the package with all its mutants into dir. It returns the file for go's flag -overlay.
func (s *source) overlay(dir string) (string, error) {
	texts := map[string]string{
		filepath.Join(s.Dir, "mutant_switches.go"): fmt.Sprintf("package %s\n%s\nconst mutantCount = %d\n",
			s.Name, switches, len(s.mutants)),
	}
	for _, file := range s.Syntax {
		texts[s.Fset.File(file.Pos()).Name()] = string(s.text(file, file.FileStart, file.Pos())) +
			s.rewrite(file, file) + "\n"
	}
	replace := map[string]string{}
	for name, text := range texts {
		replace[name] = filepath.Join(dir, filepath.Base(name))
		if err := os.WriteFile(replace[name], []byte(text), 0o600); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(struct{ Replace map[string]string }{replace})
	if err != nil {
		return "", err
	}
	name := filepath.Join(dir, "overlay.json")
	return name, os.WriteFile(name, text, 0o600)
}

// rewrite returns the text of a node with a switch for each mutant in it.
func (s *source) rewrite(file *ast.File, root ast.Node) string {
	var out strings.Builder
	done := root.Pos()
	ast.Inspect(root, func(node ast.Node) bool {
		if len(s.at[node]) == 0 {
			return true
		}
		out.Write(s.text(file, done, node.Pos()))
		out.WriteString(s.switched(file, node))
		done = node.End()
		return false
	})
	out.Write(s.text(file, done, root.End()))
	return out.String()
}

// switched returns code that acts as the node, or as the mutant of the node that is switched on.
func (s *source) switched(file *ast.File, node ast.Node) string {
	mutants := s.at[node]
	switch n := node.(type) {
	case *ast.BinaryExpr:
		return binary(s.rewrite(file, n.X), n.Op, s.rewrite(file, n.Y), mutants)
	case *ast.UnaryExpr:
		return fmt.Sprintf("mutantNEG(%d, %s)", mutants[0].id, s.rewrite(file, n.X))
	case *ast.AssignStmt:
		// A call is allowed in the header of a loop, and an if statement is not.
		return "func() " + choice(s.rewrite(file, n.Lhs[0]), n.Tok, s.rewrite(file, n.Rhs[0]), mutants) + "()"
	case *ast.IncDecStmt:
		return "func() " + choice(s.rewrite(file, n.X), n.Tok, "", mutants) + "()"
	case *ast.BranchStmt:
		label := ""
		if n.Label != nil {
			label = n.Label.Name
		}
		return choice("", n.Tok, label, mutants)
	}
	panic(fmt.Sprintf("a mutant of a %T", node))
}

// choice returns a block with one copy of a statement for each mutant, and the original.
func choice(before string, op token.Token, after string, mutants []mutant) string {
	var out strings.Builder
	for _, m := range mutants {
		fmt.Fprintf(&out, "if mutantOn(%d) { %s %s %s } else ", m.id, before, m.to, after)
	}
	return fmt.Sprintf("{ %s{ %s %s %s } }", &out, before, op, after)
}

// binary returns an expression that evaluates each operand at most once.
func binary(x string, op token.Token, y string, mutants []mutant) string {
	helper := "mutant" + map[token.Token]string{
		token.LSS: "LSS", token.LEQ: "LEQ", token.GTR: "GTR", token.GEQ: "GEQ",
		token.ADD: "ADD", token.SUB: "SUB", token.MUL: "MUL", token.QUO: "QUO", token.REM: "REM",
		token.AND: "AND", token.OR: "OR", token.XOR: "XOR", token.AND_NOT: "ANDNOT",
		token.SHL: "SHL", token.SHR: "SHR",
	}[op]
	on := fmt.Sprintf("mutantOn(%d)", mutants[0].id)
	switch op {
	case token.EQL, token.NEQ:
		return fmt.Sprintf("((%s %s %s) != %s)", x, op, y, on)
	case token.LSS, token.LEQ, token.GTR, token.GEQ:
		return fmt.Sprintf("(%s(%d, %s, %s) != %s)", helper, mutants[1].id, x, y, on)
	case token.LAND, token.LOR: // De Morgan's law turns one into the other.
		return fmt.Sprintf("((bool(%[1]s) != %[4]s %[2]s bool(%[3]s) != %[4]s) != %[4]s)", x, op, y, on)
	default:
		return fmt.Sprintf("%s(%d, %s, %s)", helper, mutants[0].id, x, y)
	}
}

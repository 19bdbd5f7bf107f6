package labcmd

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/packages"

	"paxon/internal/laws"
)

// brokenLaws has a line for each place at which the part breaks a law. The part must compile.
func (w *workspace) brokenLaws(ctx context.Context) (string, error) {
	patterns := []string{"."}
	for _, part := range w.lab.Parts() {
		patterns = append(patterns, "./"+part.Package())
	}
	loaded, err := packages.Load(&packages.Config{
		Context: ctx, Mode: packages.LoadSyntax, Dir: w.dir, Env: goEnvironment(w.dir),
		BuildFlags: buildFlags(),
	}, patterns...)
	if err != nil {
		return "", fmt.Errorf("check the laws: %w", cmp.Or(context.Cause(ctx), err))
	}
	graph, err := checker.Analyze([]*analysis.Analyzer{laws.Analyzer, laws.Learner}, loaded, nil)
	if err != nil {
		return "", fmt.Errorf("check the laws: %w", err)
	}
	var found []analysis.Diagnostic
	for _, action := range graph.Roots {
		if action.Err != nil {
			return "", fmt.Errorf("check the laws: %w %v; build this program with the installed Go",
				action.Err, action.Package.Errors)
		}
		found = append(found, action.Diagnostics...)
	}
	fset := loaded[0].Fset
	slices.SortStableFunc(found, func(a, b analysis.Diagnostic) int {
		return cmp.Or(cmp.Compare(fset.File(a.Pos).Name(), fset.File(b.Pos).Name()),
			cmp.Compare(a.Pos, b.Pos))
	})
	var lines []string
	for _, d := range found {
		at := fset.Position(d.Pos)
		name := filepath.Base(at.Filename)
		if folder := filepath.Base(filepath.Dir(at.Filename)); slices.Contains(patterns, "./"+folder) {
			name = folder + "/" + name
		}
		if strings.HasSuffix(d.Message, "no terminal") || strings.HasPrefix(d.Message, `import of "log`) {
			d.Message += "; call kit.Log, whose lines the verdict shows"
		}
		lines = append(lines, fmt.Sprintf("%s:%d:%d: %s", name, at.Line, at.Column, d.Message))
	}
	return strings.Join(lines, "\n"), nil
}

package labcmd

import (
	"cmp"
	"context"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"

	"paxon/internal/tooling/laws"
)

// brokenLaws has a line for each place at which the part breaks a law. The part must compile.
func (w *workspace) brokenLaws(ctx context.Context) (string, error) {
	patterns := []string{"."}
	for _, part := range w.lab.Parts() {
		patterns = append(patterns, "./"+part.Package())
	}
	inWorkspace := func(args ...string) *exec.Cmd { return goCommand(ctx, w.dir, args...) }
	loaded, err := laws.Load(inWorkspace, slices.Concat(buildFlags(), patterns)...)
	if err != nil {
		return "", fmt.Errorf("check the laws: %w", cmp.Or(context.Cause(ctx), err))
	}
	var found []analysis.Diagnostic
	for _, p := range loaded {
		breaches, err := p.Breaches(laws.Analyzer, laws.Learner)
		if err != nil {
			return "", fmt.Errorf("check the laws: %w", err)
		}
		found = append(found, breaches...)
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

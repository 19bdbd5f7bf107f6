package labcmd

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"regexp"
	"slices"
	"strings"

	"paxon/command/internal/labcmd/meter"
	"paxon/command/internal/labcmd/project"
	"paxon/internal/tooling/child"
	"paxon/teach/labs"
)

// hidden is a teacher's own tests. They are in an external test package, so no name of a learner collides.
type hidden struct {
	sources files
	names   []string
}

// guardSource gives hidden tests the limit of memory. Its gaps take the package and the bytes.
const guardSource = `package %s_test

import paxonjudge "paxon/teach/labs/judge"

func init() { paxonjudge.Guard(%d, nil) }
`

func readHidden(dir string, l labs.Lab) (h hidden, err error) {
	switch {
	case dir == "":
		return h, nil
	case l.Link != "":
		return h, fmt.Errorf("lab %d has no code: expected no tests", l.Number)
	}
	h.sources, err = readFolder(dir, func(name string) bool { return strings.HasSuffix(name, "_test.go") })
	if err != nil {
		return h, err
	}
	test := regexp.MustCompile(`^Test($|\P{Ll})`)
	for _, name := range slices.Sorted(maps.Keys(h.sources)) {
		file, err := parser.ParseFile(token.NewFileSet(), name, h.sources[name], 0)
		if err != nil {
			return h, err
		}
		if file.Name.Name != l.Package()+"_test" {
			return h, fmt.Errorf("%s has package %s: expected %s_test, which imports %[3]q", name, file.Name,
				l.Package())
		}
		for _, d := range file.Decls {
			if f, is := d.(*ast.FuncDecl); is && f.Recv == nil && test.MatchString(f.Name.Name) {
				h.names = append(h.names, f.Name.Name)
			}
		}
	}
	h.names = slices.DeleteFunc(h.names, func(name string) bool { return name == "TestMain" })
	if len(h.names) == 0 {
		return h, fmt.Errorf("%s has no test: expected files such as hidden_test.go", dir)
	}
	return h, nil
}

func (h hidden) build(ctx context.Context, w *workspace) (complaints string, err error) {
	if len(h.names) == 0 {
		return "", nil
	}
	all := maps.Clone(h.sources)
	all["paxon_guard_test.go"] = fmt.Appendf(nil, guardSource, w.lab.Package(), w.limits.Memory<<20)
	if err := all.write(w.dir); err != nil {
		return "", err
	}
	return w.compile(ctx, "test", "-c", "-vet=off", "-o", "judge/tests")
}

// run runs each test in a process of its own, so that a panic or a limit costs only its own points.
func (h hidden) run(ctx context.Context, w *workspace, seed uint64) (passed map[string]bool, err error) {
	if complaints, err := h.build(ctx, w); complaints != "" || err != nil {
		return nil, err
	}
	passed = map[string]bool{}
	for _, name := range h.names {
		limited, cancel := project.Within(ctx, w.limits.Timeout, name)
		c := child.Command(limited, w.dir, "judge/tests", "-test.run=^"+name+"$")
		c.Env = []string{fmt.Sprint("PAXON_SEED=", seed), "TMPDIR=" + w.dir}
		hung, failure := meter.Run(c, meter.Long)
		if passed[name] = failure == nil; failure != nil && !hung {
			err = cmp.Or(context.Cause(limited), project.TroubleOf(c, failure, ""))
		}
		if cancel(); err != nil {
			return nil, err
		}
	}
	return passed, nil
}

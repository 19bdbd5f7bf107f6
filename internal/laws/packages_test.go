package laws_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/analysis/checker"
	"golang.org/x/tools/go/packages"

	"paxon/internal/laws"
)

// protocols are the packages that are held to the laws. Their conformance suites, such as
// register/registertest, are not.
var protocols = []string{
	"paxon/process", "paxon/retransmit", "paxon/omega", "paxon/leader", "paxon/register",
	"paxon/consensus/...", "paxon/tob", "paxon/caspaxos", "paxon/seasons/...", "paxon/quorum",
	"paxon/retransmit/reluctant", "paxon/machine/survey", "paxon/machine/replica",
	"paxon/register/proven", "paxon/omega/views", "paxon/sim/liar", "paxon/tob/frame",
	"paxon/tob/members", "paxon/tob/internal/...", "paxon/omega/failover", "paxon/internal/report",
	"paxon/internal/steward", "paxon/internal/ids", "paxon/internal/traced", "paxon/internal/flight",
	"paxon/internal/hidden", "paxon/internal/logtail",
}

// load gives packages with syntax and types, at least one for each pattern and none broken.
func load(t *testing.T, patterns []string) []*packages.Package {
	t.Helper()
	found, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, patterns...)
	require.NoError(t, err)
	isSuite := func(p *packages.Package) bool { return strings.HasSuffix(p.PkgPath, "test") }
	found = slices.DeleteFunc(found, isSuite)
	for _, p := range found {
		require.Empty(t, p.Errors)
	}
	for _, pattern := range patterns {
		require.NotEmpty(t, matching(found, pattern), "only suites match %s, or no package", pattern)
	}
	return found
}

func matching(all []*packages.Package, patterns ...string) []*packages.Package {
	return slices.DeleteFunc(slices.Clone(all), func(p *packages.Package) bool {
		return !slices.ContainsFunc(patterns, func(pattern string) bool {
			root, below := strings.CutSuffix(pattern, "/...")
			return p.PkgPath == root || below && strings.HasPrefix(p.PkgPath, root+"/")
		})
	})
}

// TestPackages holds the protocol packages and the layers to their laws. It type-checks them once.
func TestPackages(t *testing.T) {
	t.Parallel()
	var layered []string
	for _, l := range laws.Layers {
		layered = append(layered, l.Package)
	}
	all := load(t, slices.Concat(protocols, layered))
	t.Run("protocols", func(t *testing.T) { hold(t, laws.Analyzer, matching(all, protocols...)) })
	t.Run("seasons", func(t *testing.T) { hold(t, laws.Seasons, matching(all, layered...)) })
}

func hold(t *testing.T, law *analysis.Analyzer, some []*packages.Package) {
	t.Helper()
	graph, err := checker.Analyze([]*analysis.Analyzer{law}, some, nil)
	require.NoError(t, err)
	for _, action := range graph.Roots {
		require.NoError(t, action.Err)
		for _, d := range action.Diagnostics {
			t.Errorf("%v: %s", action.Package.Fset.Position(d.Pos), d.Message)
		}
	}
}

// TestTheChaptersLeaveOutTheCatalog keeps the first visit of the teaching page small. Package sim/tell, for
// one, imports the catalog.
func TestTheChaptersLeaveOutTheCatalog(t *testing.T) {
	t.Parallel()
	engine, err := packages.Load(&packages.Config{
		Mode: packages.NeedName | packages.NeedImports | packages.NeedDeps,
		Env:  append(os.Environ(), "GOOS=js", "GOARCH=wasm"),
	}, "paxon/teach/wasm/chapters")
	require.NoError(t, err)
	var imported []string
	packages.Visit(engine, nil, func(p *packages.Package) { imported = append(imported, p.PkgPath) })
	require.Contains(t, imported, "paxon/sim")
	require.NotContains(t, imported, "paxon/seasons/catalog")
}

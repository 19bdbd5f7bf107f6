package laws_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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
	"paxon/tob/members", "paxon/tob/internal/...",
}

// load gives the protocol packages with syntax and types, at least one for each pattern and none broken.
func load(t *testing.T) []*packages.Package {
	t.Helper()
	found, err := packages.Load(&packages.Config{Mode: packages.LoadSyntax}, protocols...)
	require.NoError(t, err)
	isSuite := func(p *packages.Package) bool { return strings.HasSuffix(p.PkgPath, "test") }
	found = slices.DeleteFunc(found, isSuite)
	for _, p := range found {
		require.Empty(t, p.Errors)
	}
	for _, pattern := range protocols {
		root, below := strings.CutSuffix(pattern, "/...")
		require.True(t, slices.ContainsFunc(found, func(p *packages.Package) bool {
			return p.PkgPath == root || below && strings.HasPrefix(p.PkgPath, root+"/")
		}), "only suites match %s, or no package", pattern)
	}
	return found
}

// TestProtocolPackages holds every protocol package to the laws.
func TestProtocolPackages(t *testing.T) {
	t.Parallel()
	graph, err := checker.Analyze([]*analysis.Analyzer{laws.Analyzer}, load(t), nil)
	require.NoError(t, err)
	for _, action := range graph.Roots {
		require.NoError(t, action.Err)
		for _, d := range action.Diagnostics {
			assert.Fail(t, d.Message, action.Package.Fset.Position(d.Pos))
		}
	}
}

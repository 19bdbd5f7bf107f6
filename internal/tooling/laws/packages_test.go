package laws_test

import (
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/go/analysis"

	"paxon/internal/tooling/laws"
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
	"paxon/internal/hidden", "paxon/internal/logtail", "paxon/internal/claims", "paxon/internal/pack",
	"paxon/internal/killboard/brokenconsensus", "paxon/internal/killboard/brokentable",
}

// goWith makes go commands with some further variables.
func goWith(t *testing.T, variables ...string) func(args ...string) *exec.Cmd {
	t.Helper()
	return func(args ...string) *exec.Cmd {
		command := exec.CommandContext(t.Context(), "go", args...)
		command.Env = append(os.Environ(), variables...)
		return command
	}
}

// load gives packages with syntax and types, at least one for each pattern and none broken.
func load(t *testing.T, patterns []string) []*laws.Package {
	t.Helper()
	found, err := laws.Load(goWith(t), patterns...)
	require.NoError(t, err)
	isSuite := func(p *laws.Package) bool { return strings.HasSuffix(p.Path, "test") }
	found = slices.DeleteFunc(found, isSuite)
	for _, pattern := range patterns {
		require.NotEmpty(t, matching(found, pattern), "only suites match %s, or no package", pattern)
	}
	return found
}

func matching(all []*laws.Package, patterns ...string) []*laws.Package {
	return slices.DeleteFunc(slices.Clone(all), func(p *laws.Package) bool {
		return !slices.ContainsFunc(patterns, func(pattern string) bool {
			root, below := strings.CutSuffix(pattern, "/...")
			return p.Path == root || below && strings.HasPrefix(p.Path, root+"/")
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

func hold(t *testing.T, law *analysis.Analyzer, some []*laws.Package) {
	t.Helper()
	for _, p := range some {
		breaches, err := p.Breaches(law)
		require.NoError(t, err)
		for _, d := range breaches {
			t.Errorf("%v: %s", p.Fset.Position(d.Pos), d.Message)
		}
	}
}

// TestTheChaptersLeaveOutTheCatalog keeps the first visit of the teaching page small. Package sim/tell, for
// one, imports the catalog.
func TestTheChaptersLeaveOutTheCatalog(t *testing.T) {
	t.Parallel()
	out, err := goWith(t, "GOOS=js", "GOARCH=wasm")("list", "-deps", "paxon/teach/wasm/chapters").Output()
	require.NoError(t, err)
	imported := strings.Fields(string(out))
	require.Contains(t, imported, "paxon/sim")
	require.NotContains(t, imported, "paxon/seasons/catalog")
}

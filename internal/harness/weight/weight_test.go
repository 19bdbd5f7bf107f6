package weight_test

import (
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// listed returns what go list prints for a package and all that it imports, without repetitions.
func listed(t *testing.T, format, pkg string) []string {
	t.Helper()
	list := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", format, pkg)
	list.Env = append(list.Environ(), "GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0")
	out, err := list.Output()
	require.NoError(t, err)
	return slices.Compact(slices.Sorted(strings.FieldsSeq(string(out))))
}

// docs/packages.md has these counts. Each further module is in every program that imports the package.
func TestModulesThatAnImporterLinks(t *testing.T) {
	for pkg, want := range map[string]int{
		"tob": 0, "seasons": 0, "sim": 0, "client": 2, "node": 29, "machine": 29, "command/serve": 41,
	} {
		modules := listed(t, "{{with .Module}}{{if not .Main}}{{.Path}}{{end}}{{end}}", "../../../"+pkg)
		require.Len(t, modules, want, pkg)
	}
}

// An importer of any package but the example must not get the example's database.
func TestOnlyTheBankLinksBbolt(t *testing.T) {
	const format = `{{range .Imports}}{{if eq . "go.etcd.io/bbolt"}}{{$.ImportPath}}{{end}}{{end}}`
	// The bank is a program, which no package can import.
	require.Equal(t, []string{"paxon/examples/bank"}, listed(t, format, "paxon/..."))
}

func TestADeployedProgramHasNoTests(t *testing.T) {
	const forTests = `^testing$|^paxon/.*test$|^paxon/(bench|teach|internal/(harness|killboard))`
	for _, pkg := range []string{"client", "machine", "command/serve"} {
		for _, imported := range listed(t, "{{.ImportPath}}", "../../../"+pkg) {
			require.NotRegexp(t, forTests, imported, pkg)
		}
	}
}

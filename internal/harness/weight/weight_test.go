package weight_test

import (
	"bytes"
	"encoding/json"
	"os/exec"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// pkg is a package, as go list describes it.
type pkg struct {
	Module        *struct{ Path string } // Nil in the standard library.
	Imports, Deps []string
}

var listing = sync.OnceValues(func() ([]byte, error) {
	list := exec.Command("go", "list", "-deps", "-json=ImportPath,Module,Imports,Deps", "paxon/...")
	list.Env = append(list.Environ(), "GOOS=linux", "GOARCH=amd64", "CGO_ENABLED=0")
	return list.Output()
})

// listed returns the packages of Paxon and all that they import, by their paths.
func listed(t *testing.T) map[string]pkg {
	t.Helper()
	out, err := listing()
	require.NoError(t, err)
	all := map[string]pkg{}
	for objects := json.NewDecoder(bytes.NewReader(out)); objects.More(); {
		var next struct {
			ImportPath string
			pkg
		}
		require.NoError(t, objects.Decode(&next))
		all[next.ImportPath] = next.pkg
	}
	return all
}

// docs/packages.md has these counts. Each further module is in every program that imports the package.
func TestModulesThatAnImporterLinks(t *testing.T) {
	all := listed(t)
	for name, want := range map[string]int{
		"paxon/tob": 0, "paxon/seasons": 0, "paxon/sim": 0, "paxon/client": 2,
		"paxon/node": 21, "paxon/machine": 29, "paxon/command/serve": 41,
	} {
		require.Contains(t, all, name)
		importer, modules := all[name], map[string]bool{}
		for _, imported := range importer.Deps {
			if module := all[imported].Module; module != nil && *module != *importer.Module {
				modules[module.Path] = true
			}
		}
		require.Len(t, modules, want, name)
	}
}

// An importer of any package but the example must not get the example's database.
func TestOnlyTheBankLinksBbolt(t *testing.T) {
	var importers []string
	for path, p := range listed(t) {
		if slices.Contains(p.Imports, "go.etcd.io/bbolt") {
			importers = append(importers, path)
		}
	}
	// The bank is a program, which no package can import.
	require.Equal(t, []string{"paxon/examples/bank"}, importers)
}

func TestADeployedProgramHasNoTests(t *testing.T) {
	const forTests = `^testing$|^paxon/.*test$|^paxon/(bench|teach|internal/(harness|killboard))`
	all := listed(t)
	for _, name := range []string{"paxon/client", "paxon/machine", "paxon/command/serve"} {
		require.NotEmpty(t, all[name].Deps)
		for _, imported := range all[name].Deps {
			require.NotRegexp(t, forTests, imported, name)
		}
	}
}

package machinetest_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest"
	"paxon/sim"
)

func TestAFailureLeavesItsFolder(t *testing.T) {
	p, parent := shopping(machinetest.LosesState), t.TempDir()
	p.Show = showShop
	f := machinetest.Find(t, p)
	require.NotNil(t, f)
	dir := filepath.Join(parent, fmt.Sprint("violation-TestShop-a.b-", f.Seed))
	for range 2 { // A replay writes the same folder.
		message := f.Report("TestShop/a.b", parent)
		require.Contains(t, message, f.Error())
		require.Contains(t, message, fmt.Sprintf(`SEED=%d go test -run '^TestShop$/^a\.b$'`, f.Seed))
		require.Contains(t, message, filepath.Join(dir, "minimal.svg"))
	}
	for _, name := range []string{"README.txt", "minimal.svg", "minimal.ndjson"} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.Contains(t, string(text), "restores image")
	}
	trace, err := os.Open(filepath.Join(dir, "minimal.ndjson"))
	require.NoError(t, err)
	defer trace.Close()
	for _, err := range sim.ReadTrace(trace, "minimal.ndjson") {
		require.NoError(t, err)
	}
	require.Contains(t, f.Report("TestShop", filepath.Join(dir, "README.txt")), "There is no diagram")
}

func TestAnIncompleteProgramIsRefused(t *testing.T) {
	type program = machinetest.Program[*shop]
	for text, change := range map[string]func(p *program){
		"no New":                  func(p *program) { p.New = nil },
		"neither Command nor Job": func(p *program) { p.Command = nil },
		"half a Model":            func(p *program) { p.Model.Init = func() any { return 0 } },
		"negative Seeds":          func(p *program) { p.Seeds = -1 },
	} {
		p := shopping("")
		change(&p)
		require.ErrorContains(t, machinetest.CheckProgram(p), text)
	}
}

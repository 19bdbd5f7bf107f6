//go:build long

package laws

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/child"
)

// A later Go writes export data that this program cannot read. The laws must then still see the same types.
func TestTheSourceStandsInForUnreadableExportData(t *testing.T) {
	t.Parallel()
	goCommand := func(args ...string) *exec.Cmd { return child.Command(t.Context(), ".", "go", args...) }
	breaches := func(found []*Package, err error) (all []string) {
		require.NoError(t, err)
		require.Len(t, found, 1)
		broken, err := found[0].Breaches(Analyzer)
		require.NoError(t, err)
		for _, d := range broken {
			all = append(all, found[0].Fset.Position(d.Pos).String()+d.Message)
		}
		return all
	}
	const lawless = "paxon/internal/wait"
	want := breaches(Load(goCommand, lawless))
	require.NotEmpty(t, want)

	l, err := list(goCommand, []string{lawless})
	require.NoError(t, err)
	for _, p := range l.all {
		p.Export = "load.go"
	}
	require.Equal(t, want, breaches(l.load()))
	require.Contains(t, l.imported, "time")
}

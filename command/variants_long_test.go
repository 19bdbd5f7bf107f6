//go:build long

package command

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

func TestVariantsForPrograms(t *testing.T) {
	var variants []jsonVariant
	require.NoError(t, json.Unmarshal([]byte(listed(t, "--json")), &variants))
	require.Len(t, variants, len(catalog.Names())+len(catalog.Family()))
	for _, v := range variants {
		require.Empty(t, v.Uncounted, v.Name)
		require.Equal(t, v.Editable && v.Name != "crash-stop", v.Grade != catalog.ForTeaching, v.Name)
	}
	for i, name := range catalog.Names() {
		require.Equal(t, name, variants[i].Name)
		require.Equal(t, name == "fall+spring", variants[i].Default)
		require.NotEmpty(t, variants[i].Assumes)
		require.Equal(t, countedProcesses, variants[i].Processes)
		if name == "fall" {
			require.Equal(t, costs.Costs{
				Decision:  costs.Path{Steps: 2, Forced: 1},
				Delivery:  costs.Path{Steps: 2, Forced: 1},
				Elsewhere: costs.Path{Steps: 3, Forced: 1},
				Messages:  6, Forced: 3,
			}, variants[i].Leader)
			require.InDelta(t, 7, variants[i].Another.Messages, 0)
		}
	}
}

func TestAssumptionsComeOnDemand(t *testing.T) {
	t.Parallel()
	out := listed(t, "--assumptions")
	requireColumns(t, out)
	require.Regexp(t, `│ summer +│ one correct process and a majority of the shared disks`, out)
}

func TestVariantsForPeople(t *testing.T) {
	t.Parallel()
	out := listed(t)
	for _, e := range append(catalog.Variants(), catalog.Family()...) {
		require.Contains(t, out, "│ "+e.Name+" ")
	}
	requireColumns(t, out)
	require.Regexp(t, `│ multi +│ experimental │ 2 delays +│ 4 delays +│ +7 │ +3 │\n`+
		`│   Multi-Paxos +│ +│ 1 fsync +│ 1 fsync +│`, out)
	require.Regexp(t, `│ summer .*│ 2 fsyncs .*\n│   Disk Paxos +│ +│ 3 disk reads │`, out)
	require.Regexp(t, `│ stable after .*\n.*│ 2 delays .*\n.*│ 1 fsync `, out)
	require.Regexp(t, `│ fall\+spring \(default\) +│ production `, out)
	require.Regexp(t, `│ cheap\+fall\+spring +│ experimental `, out)
	require.Regexp(t, `│ vertical +│ for teaching `, out)
}

func TestVariantsWithMoreProcesses(t *testing.T) {
	var all []jsonVariant
	require.NoError(t, json.Unmarshal([]byte(listed(t, "--processes", "5", "--json")), &all))
	byName := map[string]jsonVariant{}
	for _, v := range all {
		if v.Processes < 5 {
			require.Contains(t, v.Uncounted, "it takes none of 5 to", v.Name)
		}
		byName[v.Name] = v
	}
	const each = 3 // WRITE, its acknowledgement and DECISION.
	require.InDelta(t, 4*each, byName["fall+spring"].Leader.Messages, 0)
	require.InDelta(t, 4*each, byName["fall+spring"].Busiest, 0)

	var out strings.Builder
	require.NoError(t, printVariants(&out, all))
	require.Contains(t, out.String(), "busiest:")
	requireColumns(t, out.String())
}

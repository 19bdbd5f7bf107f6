package command

import (
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
)

func TestLeadingZerosChangeNoWholeNumber(t *testing.T) {
	kinds := map[string]bool{}
	var visit func(c *cobra.Command)
	visit = func(c *cobra.Command) {
		c.LocalFlags().VisitAll(func(f *pflag.Flag) {
			kind := f.Value.Type()
			if !strings.Contains(kind, "int") {
				return
			}
			kinds[kind] = true
			given, want := "010", "10"
			if strings.HasSuffix(kind, "Slice") {
				given, want = "010,0,009,100,00", "[10,0,9,100,0]"
			}
			assert.NoError(t, f.Value.Set(given), "%s --%s", c.CommandPath(), f.Name)
			assert.Equal(t, want, f.Value.String(), "%s --%s", c.CommandPath(), f.Name)
		})
		assert.NotContains(t, c.UsageString(), "(default [])", c.CommandPath())
		for _, below := range c.Commands() {
			visit(below)
		}
	}
	visit(newRootCommand(cli.Program{}))
	for _, kind := range []string{"int", "uint64", "intSlice", "uintSlice"} {
		require.Contains(t, kinds, kind)
	}
}

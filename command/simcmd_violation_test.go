package command_test

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/command/internal/simcmd"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// The output is no terminal. The season notes what has been printed whenever a run builds its registers.
func TestTheVerdictComesBeforeMinimising(t *testing.T) {
	for part, what := range map[string]string{"tob": "fragile", "register": "the register of fragile"} {
		var out strings.Builder
		before, after := 0, 0
		verdict := "seed 7 of " + what + " violates Hygiene: no panic\n"
		fragile := func(seasons.Host, retransmit.Net[register.Message], register.Config) register.Array {
			if strings.Contains(out.String(), verdict) {
				after++
			} else {
				before++
			}
			panic("on purpose")
		}
		known, err := catalog.New(seasons.Season{
			Name: "fragile", Assumes: "nothing",
			Apply: func(v seasons.Variant) seasons.Variant {
				v.Registers = fragile
				return v
			},
		})
		require.NoError(t, err)
		o := simcmd.Options{
			Program: cli.Program{Name: "mine", Catalog: known}, Variant: "fragile", Part: part, Processes: 3,
			Seed: 7, Seeds: 1, Faults: "all", Lies: "all", Broadcasts: 4, Duration: 50 * time.Millisecond,
		}
		if part == "tob" {
			o.Out = filepath.Join(t.TempDir(), "found")
		}
		err = o.Run(t.Context(), &out, io.Discard)
		require.Regexp(t, `(?s)^seed 7: Hygiene: no panic .*violation_test\.go:.*Replay it: mine sim`, err)
		require.Equal(t, 1, before, part)
		require.Positive(t, after, part)
		if o.Out != "" {
			readme, err := os.ReadFile(filepath.Join(o.Out, "README.txt"))
			require.NoError(t, err)
			require.Contains(t, string(readme), "violation_test.go:")
		}
	}
}

// The season fails only in the first run that builds its registers, as one with a global variable may.
func TestASeedThatDoesNotRepeatIsReported(t *testing.T) {
	for _, part := range []string{"tob", "register"} {
		failed := false
		known, err := catalog.New(seasons.Season{
			Name: "moody", Assumes: "nothing",
			Apply: func(v seasons.Variant) seasons.Variant {
				sound := v.Registers
				v.Registers = func(h seasons.Host, n retransmit.Net[register.Message], c register.Config,
				) register.Array {
					if !failed {
						failed = true
						panic("on purpose")
					}
					return sound(h, n, c)
				}
				return v
			},
		})
		require.NoError(t, err)
		t.Chdir(t.TempDir())
		o := simcmd.Options{
			Program: cli.Program{Name: "mine", Catalog: known}, Variant: "moody", Part: part, Processes: 3,
			Seed: 7, Seeds: 1, Faults: "all", Lies: "all", Broadcasts: 4, Duration: 50 * time.Millisecond,
		}
		var out strings.Builder
		err = o.Run(t.Context(), &out, io.Discard)
		require.Regexp(t, `(?s)^seed 7: Hygiene: no panic .*not deterministic.*the order of a map`, err)
		require.NotContains(t, err.Error(), "nothing is violated")
		require.Contains(t, out.String(), "FAILED")
	}
}

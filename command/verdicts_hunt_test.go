//go:build hunt

package command

import (
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/internal/killboard/flawed"
	"paxon/seasons"
)

// A broken variant may pass a checker whose bounds are too small. The verdict must then name each part that
// the variant has replaced: as one that ran, or as one that is not covered.
func TestNoBrokenVariantPassesUnqualified(t *testing.T) {
	ran, missed := regexp.MustCompile("parts that ran: .*"), regexp.MustCompile("NOT COVERED: .*")
	fields := map[string]string{
		"Registers": "registers", "Consensus": "consensus", "Broadcast": "broadcast", "Omega": "Ω",
		"Leader": "leader election",
	}
	plain := reflect.ValueOf(seasons.Paxos())
	for _, c := range flawed.All() {
		judge := func(status int, out, problems string) {
			if status != 0 {
				require.NotContains(t, out, "parts that ran", c.Name)
				require.True(t, status == shell.StatusFailure || status == shell.StatusUsage, problems)
				return
			}
			broken, reached := reflect.ValueOf(c.Variant), false
			for field, part := range fields {
				idle := field == "Registers" && slices.Contains(c.Variant.Relaxes, seasons.NoProposes)
				if !idle && broken.FieldByName(field).Pointer() != plain.FieldByName(field).Pointer() {
					require.Contains(t, ran.FindString(out)+missed.FindString(out), part, c.Name)
					reached = reached || regexp.MustCompile(part).MatchString(ran.FindString(out))
				}
			}
			require.True(t, reached || c.Variant.Enough != nil || c.Variant.Storage != seasons.Stable,
				"%s passes, and none of its code has run:\n%s", c.Name, out)
		}
		dir := t.TempDir()
		judge(explored(t.Context(), t, "--variant", c.Variant.Name, "--max-states", "300",
			"--out", filepath.Join(dir, "search")))
		judge(simulated(t, "--variant", c.Variant.Name, "--seeds", "1",
			"--trace", filepath.Join(dir, "trace")))
	}
}

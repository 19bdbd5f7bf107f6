//go:build long

package bench

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/plot"
	"paxon/seasons/catalog"
)

// TestPlots draws what differs, and nothing else.
func TestPlots(t *testing.T) {
	variants := (*catalog.Catalog)(nil).Names()
	bars := []string{"latency", "latency-p99", "throughput"}
	for name, c := range map[string]struct {
		dimensions Dimensions
		want       []string
	}{
		"one point": {Dimensions{Processes: []int{3}, Sizes: []int{16}, Outstandings: []int{1}}, bars},
		"names differ": {
			Dimensions{
				Processes: []int{3}, Sizes: []int{16}, At: []At{AtAll, AtOther}, Outstandings: []int{1},
			}, bars,
		},
		"loads": {
			Dimensions{
				Processes: []int{3}, Sizes: []int{16}, Fsync: []bool{true, false}, Outstandings: []int{64, 1},
				Rates: []float64{5, 5e5},
			},
			[]string{
				"curve", "latency-by-outstanding", "latency-by-rate", "throughput-by-outstanding",
				"throughput-by-rate",
			},
		},
		"many lines": {
			Dimensions{
				Processes: []int{3, 5}, Sizes: []int{16}, Outstandings: []int{1},
				At: []At{AtLeader, AtOther, AtOthers, AtAll}, Fsync: []bool{true, false},
			},
			[]string{
				"latency-by-processes", "latency-p99-by-processes", "throughput-by-processes",
			},
		},
		"all variants": {
			Dimensions{
				Processes: []int{3}, Sizes: []int{16}, Variants: variants, Outstandings: []int{1, 64},
				Fsync: []bool{false},
			},
			[]string{
				"latency-by-outstanding", "latency-p99-by-outstanding", "throughput-by-outstanding",
			},
		},
		"all variants with and without fsync": {
			Dimensions{
				Processes: []int{3}, Sizes: []int{16}, Variants: variants, Outstandings: []int{1},
				Fsync: []bool{true, false},
			},
			[]string{
				"latency-fsync-off", "latency-fsync-on", "latency-p99-fsync-off", "latency-p99-fsync-on",
				"throughput-fsync-off", "throughput-fsync-on",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			require.NoError(t, pictured(c.dimensions.Settings()).Draw(dir, plot.Style{}))
			var names []string
			for _, suffix := range []string{".svg", ".png", ".pdf", ".csv", ".txt"} {
				files, err := filepath.Glob(filepath.Join(dir, "*"+suffix))
				require.NoError(t, err)
				names = nil
				for _, f := range files {
					base := filepath.Base(f)
					names = append(names, base[:len(base)-len(suffix)])
				}
				require.ElementsMatch(t, c.want, names)
			}
		})
	}
	settings := Dimensions{Processes: []int{3, 5}, Sizes: []int{16}, Outstandings: []int{1}}.Settings()
	missing := filepath.Join(t.TempDir(), "missing")
	require.ErrorIs(t, pictured(settings).Draw(missing, plot.Style{}), os.ErrNotExist)
}

package command

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/bench/regions"
)

const threePlaces = "a,b,100\nb,c,20\na,c,110\n"

func TestRegionsMistakes(t *testing.T) {
	var many strings.Builder
	for b := range regions.MaxPlaces + 1 {
		for a := range b {
			fmt.Fprintf(&many, "r%d,r%d,10\n", a, b)
		}
	}
	three, eight := saved(t, threePlaces), saved(t, many.String())
	for want, args := range map[string][]string{
		"--latency open nowhere":  {"variants", "--latency", "nowhere"},
		"expected one of them":    {"variants", "--latency", eight, "--assumptions"},
		"expected 2 to 7":         {"variants", "--latency", eight},
		"1µs between a and b":     {"variants", "--latency", saved(t, "a,b,0.001\n")},
		"rtt.csv: 8 places":       {"bench", "--table", "regions", "--rtt", eight},
		"regions and --repeat":    {"bench", "--table", "regions", "--repeat", "2"},
		"unknown variant":         {"bench", "--table", "regions", "--variant", "autumn"},
		"7 processes in 3 places": {"bench", "--table", "regions", "--rtt", three, "--variant", "roles"},
		"that all learn":          {"bench", "--table", "wan", "--rtt", three, "--variant", "roles=pal.a.a"},
	} {
		r := paxon(t, "", args...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}

// The family is no part of --variant all, so no note may call one of its compositions skipped.
func TestBenchOfAllIsSilentOnTheFamily(t *testing.T) {
	r := paxon(t, "", "bench", "--variant", "all", "--processes", "5", "--plots", "nowhere")
	assert.Contains(t, r.stderr, "--plots nowhere")
	assert.NotContains(t, r.stderr, "skipped")
}

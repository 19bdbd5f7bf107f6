package command

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// The command line of a short simulation, which has an open loop so that --arrivals counts.
const simulatedLine = "bench --simulated --fsync=off --rate=4000 --duration=20ms --warm-up=10ms --json=-"

func TestSimulationMistakes(t *testing.T) {
	for want, args := range map[string][]string{
		"--processes 100: expected 1 to 99":  {"--simulated", "--processes", "100"},
		"--processes 21: expected 1 to 20":   {"--processes", "21"},
		"--costs without --simulated":        {"--costs", "costs.yaml"},
		"--arrivals without --rate":          {"--simulated", "--arrivals", "even"},
		"a file of costs that can be read":   {"--simulated", "--costs", "nowhere"},
		":2: fsync: 1m: expected a time":     {"--simulated", "--costs", saved(t, "hop: 1ms\nfsync: 1m\n")},
		"--slow without --simulated":         {"--slow", "leader=2"},
		`--slow "leader": expected who`:      {"--simulated", "--slow", "leader"},
		"--slow 1: expected 2 to":            {"--simulated", "--slow", "leader=1"},
		"--slow p4: expected leader, other":  {"--simulated", "--slow", "p4=2"},
		"5,5.0: expected each share once":    {"--simulated", "--conflicts", "5,5.0"},
		`--distribution "": expected a name`: {"--simulated", "--distribution="},
		"--kill freeze: expected a process":  {"--simulated", "--kill", "freeze"},
		`--reads "some": expected 0 to 100`:  {"--simulated", "--reads", "some"},
		"--locality 80: expected --rate":     {"--simulated", "--locality", "80%"},
		"fsink":                              {"--simulated", "--costs", saved(t, "fsink: 1ms\n")},
		"its shared disks are in none": {
			"--simulated", "--variant", "summer", "--rtt", saved(t, "a,b,1\n"),
		},
	} {
		r := paxon(t, "", append([]string{"bench"}, args...)...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}

package command

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBenchTablesMistakes(t *testing.T) {
	for want, args := range map[string][]string{
		`--table "lan": expected all or one of wan, isolation, kv`: {"--table", "lan"},
		"--table and --figure: expected one of them":               {"--table", "wan", "--figure", "27"},
		"--table and --processes: expected one of them":            {"--table", "wan", "--processes", "5"},
		`--scale "paper": expected a number above 0`:               {"--table", "wan", "--scale", "paper"},
		"--scale 2: expected a number above 0":                     {"--table", "wan", "--scale", "2"},
		"--size [1 2]: expected one":                               {"--table", "kv", "--size", "1,2"},
		"--clients 0: expected 1 to":                               {"--table", "kv", "--clients", "1,0"},
		"--keys 0: expected 1 to":                                  {"--table", "kv", "--keys", "0"},
		"--repeat 0: expected 1 or more":                           {"--table", "kv", "--repeat", "0"},
		"--quick and --duration: expected one of them": {
			"--table", "kv", "--quick", "--duration", "1s",
		},
		`--workload "g": expected some of a, b, c, d, f`: {"--table", "kv", "--workload", "a,g"},
		"--distribution \"x\": expected zipfian, uniform, latest": {
			"--table", "kv", "--workload", "WorkloadA", "--distribution", "x",
		},
		"--workload with --table wan: expected --table kv": {"--table", "wan", "--workload", "a"},
		"--workload: expected --table kv with it":          {"--workload", "a"},
		"--size 10: expected 24 bytes or more for a workload": {
			"--table", "kv", "--workload", "a", "--size", "10",
		},
		"--plots nowhere: expected an existing directory": {"--table", "wan", "--plots", "nowhere"},
	} {
		r := paxon(t, "", append([]string{"bench"}, args...)...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}

func TestBenchTablesWithoutPrograms(t *testing.T) {
	r := paxon(t, "", "bench", "--table", "wan", "--etcd", "/no/such/program")
	assert.Equal(t, 1, r.status)
	assert.Contains(t, r.stderr, "expected the program of bench/etcd")
	t.Setenv("PATH", t.TempDir())
	r = paxon(t, "", "bench", "--table", "kv")
	assert.Equal(t, 1, r.status)
	assert.Contains(t, r.stderr, "apt-get install redis-tools redis-server")
}

package command

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBenchCheckMistakes(t *testing.T) {
	for want, args := range map[string][]string{
		"expected --figure or --table as well": {"--check"},
		"--expected without --check":           {"--figure", "27", "--expected", "."},
		"--json -: expected a file":            {"--figure", "27", "--check", "--json", "-"},
		"expected neither":                     {"--figure", "23a", "--check", "--variant", "spring"},
		"expected all or one of wan":           {"--table", "kv", "--check"},
		"--table and --quick":                  {"--table", "wan", "--check", "--quick"},
		"--record nowhere: expected":           {"--table", "wan", "--record", "nowhere"},
		"--record and --scale machine":         {"--figure", "27", "--scale", "machine", "--record", "."},
	} {
		r := paxon(t, "", append([]string{"bench"}, args...)...)
		assert.Equal(t, 2, r.status, "%v", args)
		assert.Contains(t, r.stderr, want)
		assert.Empty(t, r.stdout)
	}
}

package command

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheLastLineOfACheckerAgreesWithItsStatus(t *testing.T) {
	const search = "explore --variant paxos --part consensus "
	for line, verdict := range map[string]string{
		"sim --seeds 2":            "passed: the checked properties held in 2 random runs",
		"sim --seeds 1 --coverage": "FAILED: the runs never showed",
		search + "--proposers 1":   "passed: the checked properties hold in all",
		search + "--max-states 50": "no error found, but the search stopped at 50 states",

		"explore --variant broken/ack-before-force": "FAILED: the search shows too little",
	} {
		r := paxon(t, "", strings.Fields(line)...)
		lines := strings.Split(strings.TrimSpace(r.stdout), "\n")
		last := lines[len(lines)-1]
		assert.Regexp(t, "^"+verdict, last, line)
		assert.NotRegexp(t, "violat|complete", last, line)
		assert.Equal(t, strings.HasPrefix(verdict, "FAILED"), r.status == 1, line)
	}
}

func TestASlipGetsTheNearestNameOrARefusal(t *testing.T) {
	for line, hint := range map[string]string{
		"tech":                 `do you mean "teach"?`,
		"ben":                  `do you mean "bench"?`,
		"sim --seds 9":         "do you mean --seeds?",
		"bench --json --quick": "--json --quick: expected a FILE after --json",
		"sim --out --coverage": "--out --coverage: expected a DIR after --out",
	} {
		r := paxon(t, "", strings.Fields(line)...)
		assert.Equal(t, 2, r.status, line)
		assert.Contains(t, r.stderr, hint)
	}
}

package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/harness/allocated"
	"paxon/sim"
)

func TestABadListOfInterventionsTakesLittleMemory(t *testing.T) {
	head, _, _ := strings.Cut(handmade, `"interventions"`)
	r := strings.Repeat
	const crash = `{"act":"crash","process":1,"payload":"],\"{"},`
	for want, list := range map[string]string{
		"intervention 1, : unknown act": r("{},", 300_000) + "{}",
		"intervention 3, : unknown act": r(crash, 2) + r("{},", 300_000) + "{}",
		"1048577 interventions":         r("0,", 1<<20) + "0",
		"intervention 2 has more than":  `{"act":"heal"},{"more":[` + r(`"",`, 500_000) + `""]}`,
	} {
		file := head + `"interventions":[` + list + "]}"
		var err error
		assert.Less(t, allocated.By(func() { _, err = sim.ReadSchedule(strings.NewReader(file)) }),
			12*len(file), want)
		assert.ErrorContains(t, err, want)
	}
}

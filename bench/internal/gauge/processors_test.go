package gauge_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/bench/internal/gauge"
)

func TestSharesOfProcessorTime(t *testing.T) {
	const before gauge.Processors = "cpu  1 1 1 1 1 1 1 1 1 1\ncpu0 1 2 3\n"
	const after gauge.Processors = "cpu  101 21 31 401 6 7 8 9 10 11\ncpu0 4 5 6\n"
	assert.InEpsilon(t, 8.0/576, after.StolenSince(before), 1e-9, "guests are counted as users already")
	assert.InEpsilon(t, 150.0/576, after.OccupiedSince(before), 1e-9)
	const short gauge.Processors = "cpu 15 1 9 94 1"
	assert.InEpsilon(t, 0.75, short.OccupiedSince("cpu 5 0 5 90 0"), 1e-9)
	assert.Zero(t, gauge.Processors("").StolenSince(""))
}

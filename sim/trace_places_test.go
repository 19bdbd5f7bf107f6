package sim_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim"
)

func TestATraceHasFewProcesses(t *testing.T) {
	var trace strings.Builder
	for p := range 300 {
		fmt.Fprintf(&trace, `{"t":0,"event":"start","process":%d}`+"\n", p+1)
	}
	var last error
	for _, err := range sim.ReadTrace(strings.NewReader(trace.String()), "run") {
		last = err
	}
	assert.EqualError(t, last, "run:257: 257 processes and disks so far: expected at most 256")
}

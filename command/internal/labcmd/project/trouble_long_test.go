//go:build long

package project

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestRealProcessesWithoutADeadline(t *testing.T) {
	e := examOf(t, "node.py", "")
	e.Stage, e.Timeout = Stages, 0
	e.Command = []string{"sh", "-c", "no-such-tool"}
	_, err := e.Judge(t.Context())
	assert.ErrorAs(t, err, new(Trouble))

	// It answers each event, and delivers nothing.
	e.Command = []string{"sh", "-c", `n=0; while read e; do n=$((n+1)); echo "{\"step\":$n}"; done`}
	e.Patience = 250 * time.Millisecond
	_, said := judged(t, e)
	assert.Contains(t, said, "“Delivery”")
}

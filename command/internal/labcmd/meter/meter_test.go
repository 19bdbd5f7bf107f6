package meter

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/child"
)

func TestOwnTime(t *testing.T) {
	const ms = time.Millisecond
	for name, c := range map[string]struct {
		wall, processor time.Duration
		awake           bool
		want            time.Duration
	}{
		"sleeps":                {20 * ms, 0, false, 20 * ms},
		"spins":                 {20 * ms, 20 * ms, true, 20 * ms},
		"has eight threads":     {20 * ms, 160 * ms, true, 20 * ms},
		"shares a processor":    {80 * ms, 10 * ms, true, 10 * ms},
		"gets no processor":     {time.Minute, 0, true, 0},
		"has lost a child":      {20 * ms, -time.Second, true, 0},
		"sleeps during a pause": {time.Hour, 0, false, longest},
		"spins during a pause":  {time.Hour, time.Hour, true, longest},
	} {
		var m Meter
		first := usage{at: time.Unix(1, 0), processor: time.Minute}
		m.advance(first)
		m.advance(usage{at: first.at.Add(c.wall), processor: first.processor + c.processor, awake: c.awake})
		assert.Equal(t, c.want, m.Own, name)
	}
}

func TestAHangIsEnded(t *testing.T) {
	for _, script := range []string{"while :; do :; done", "(while :; do :; done); :", "sleep 3600; :"} {
		hung, err := Run(child.Command(t.Context(), "", "sh", "-c", script), 2*Interval)
		assert.True(t, hung, script)
		require.Error(t, err)
	}
	hung, err := Run(child.Command(t.Context(), "", "true"), Long)
	assert.False(t, hung)
	assert.NoError(t, err)
}

package replica

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestAPastReachesBackItsSpanInBoundedMemory(t *testing.T) {
	for _, span := range []int{1, 3, 31, 32, 201, 5000} {
		var p past
		for now := range 3 * span {
			p.note(register.Instance(now), span)
			age := now - int(p.oldest(0))
			if age < min(span, now) || age > span+2*(span/pastSamples) || len(p.samples) > pastSamples+1 {
				require.Failf(t, "wrong past", "span %d at %d: age %d, %d samples",
					span, now, age, len(p.samples))
			}
		}
	}
}

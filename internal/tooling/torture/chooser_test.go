package torture

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyLongValuesGivesLongMessages(t *testing.T) {
	const messages = 400
	countLong := func(config Config) (long int) {
		c := newChooser(newRound(config), 0, nil)
		for range messages {
			if len(payloadOf(c.value())) >= largePayload {
				long++
			}
		}
		return long
	}
	require.Zero(t, countLong(Config{}))
	require.InEpsilon(t, messages/oneInLongValues, countLong(Config{LongValues: true}), 0.25)
}

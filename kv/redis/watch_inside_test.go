package redis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv/kvtest"
)

// An observer that outlived its watch would be a leak. A stopped one reports that its key has existed.
func TestAnObserverEndsWithItsWatch(t *testing.T) {
	endings := []string{"UNWATCH", "RESET", "MULTI,DISCARD", "MULTI,EXEC", "MULTI,NONSENSE,EXEC", ""}
	for _, ending := range endings {
		s := quietServer(t, kvtest.NewTransactional())
		c := newClient(s, &stream{in: strings.NewReader("")})
		send := func(command string) {
			var args [][]byte
			for word := range strings.FieldsSeq(command) {
				args = append(args, []byte(word))
			}
			require.NoError(t, c.take(request{args: args}))
		}
		s.ask("SET there 1")
		send("WATCH missing there")
		untaken := (&call{client: c}).observe([]string{"of a WATCH that fails"})
		require.NoError(t, c.carryOut())
		require.True(t, untaken[0].ExistedAfter(100))
		observers := c.watched.observers
		require.Len(t, observers, 1, "a key that exists needs none")
		require.False(t, observers[0].ExistedAfter(100))

		if ending == "" {
			s.leave(c)
		} else {
			for command := range strings.SplitSeq(ending, ",") {
				send(command)
			}
			require.NoError(t, c.carryOut())
		}
		require.True(t, observers[0].ExistedAfter(100), ending)
		c.stop()
	}
}

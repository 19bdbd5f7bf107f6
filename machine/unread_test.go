package machine_test

import (
	"bytes"
	"io"
	"testing"
	"testing/synctest"

	"github.com/sirupsen/logrus"
	logged "github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
)

// readAhead is how many bytes RestoreMap takes from the image of a small map: one buffer of package bufio.
const readAhead = 4 << 10

// withTrailer makes each image end with some bytes that Restore does not read.
func withTrailer(trailer int, logger *logrus.Logger) func(*machine.Config, *counter) {
	return func(c *machine.Config, m *counter) {
		c.Node.Logger = logger
		m.snapshot = func(image machine.Image) (machine.Image, error) {
			padded := make([]byte, readAhead+trailer)
			err := image(bytes.NewBuffer(padded[:0]))
			return func(w io.Writer) error {
				_, err := w.Write(padded)
				return err
			}, err
		}
	}
}

// unread returns the numbers of bytes in the warnings of a log.
func unread(log *logged.Hook) (all []any) {
	synctest.Wait()
	for _, e := range log.AllEntries() {
		if count, has := e.Data["unreadBytes"]; has && e.Level == logrus.WarnLevel {
			all = append(all, count)
		}
	}
	return all
}

func TestARestoreThatEndsEarlyIsLogged(t *testing.T) {
	const tolerated, block = 16 << 10, 1 << 20
	for trailer, warnings := range map[int][]any{
		tolerated:     nil,
		tolerated + 1: {int64(tolerated + 1)},
		2 * block:     {int64(2 * block)},
	} {
		logger, log := logged.NewNullLogger()
		run(t, nodetest.Config{}, withTrailer(trailer, logger), func(c *cluster) {
			c.outrunThird()
			require.Equal(c.t, warnings, unread(log), "after a fetch")
			log.Reset()
			c.Stop(3)
			c.Start(3)
			require.Equal(c.t, warnings, unread(log), "after a start")
			require.Equal(c.t, warnings != nil, c.warnings(3)["restore"] != "")
			c.agree(map[string]int{"a": 2, "b": 5})
		})
	}
}

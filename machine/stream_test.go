package machine_test

import (
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/nodetest"
	"paxon/process"
)

func TestTheStreamsOfAProgramPassBesideThoseOfImages(t *testing.T) {
	echo := func(_ process.ID, conn net.Conn) { _, _ = io.CopyN(conn, conn, 5) }
	run(t, nodetest.Config{}, func(c *machine.Config, _ *counter) { c.Node.Stream = echo }, func(c *cluster) {
		empty, err := c.Node(1).Dial(c.ctx, 2)
		require.NoError(c.t, err)
		require.NoError(c.t, empty.Close())
		conn, err := c.Node(1).Dial(c.ctx, 2)
		require.NoError(c.t, err)
		defer conn.Close()
		_, err = io.WriteString(conn, "hello")
		require.NoError(c.t, err)
		answer, err := io.ReadAll(conn)
		require.NoError(c.t, err)
		require.Equal(c.t, "hello", string(answer))

		c.outrunThird()
		require.EqualValues(c.t, 1, c.status(3).Fetched)
	})
}

package node

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"net"
	"testing"

	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/require"

	"paxon/node/link"
	"paxon/process"
)

func loopback(t *testing.T) net.Listener {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	return l
}

func TestASuppliedListenerIsUsedOnceAndKept(t *testing.T) {
	t.Parallel()
	c := newCluster(t, 2, "fall+spring", func(c *Config) {
		if c.Process == 1 {
			c.Listener = loopback(t)
		} else {
			c.Network = supplied{link.TCP{}, loopback(t)} // Each call of Listen returns this one.
		}
	})
	c.open()
	c.requireSame(c.load("both vote", 1, 2))

	n := c.nodes[1]
	require.NoError(t, c.configs[1].Listener.Close())
	<-n.Done()
	require.ErrorIs(t, n.Err(), net.ErrClosed)
	require.ErrorContains(t, n.Err(), "the listener of its links has ended")
}

func TestAFailedOpenClosesTheListener(t *testing.T) {
	t.Parallel()
	l := loopback(t)
	_, err := Open(Config{Listener: l})
	require.Error(t, err)
	require.ErrorIs(t, l.Close(), net.ErrClosed)
}

func TestSlogGetsTheLog(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	to := slog.New(slog.NewJSONHandler(&out, &slog.HandlerOptions{Level: slog.LevelWarn})).With("app", "mine")
	for _, level := range []string{"", "trace"} {
		log, err := Config{Slog: to, Log: level}.logger()
		require.NoError(t, err)
		log.Info("below the level of the handler")
		log.WithField("process", "p1").WithError(net.ErrClosed).Warn("seen")
		log.Queue.Drain()
		var line map[string]string
		require.NoError(t, json.Unmarshal(out.Bytes(), &line))
		delete(line, "time")
		require.Equal(t, map[string]string{
			"level": "WARN", "msg": "seen", "app": "mine", "process": "p1", "error": net.ErrClosed.Error(),
		}, line)
		out.Reset()
	}
}

func TestAProcessWarnsOfANameThatIsLoopback(t *testing.T) {
	for peer, warnings := range map[string]int{"203.0.113.2:1": 1, "127.0.0.2:1": 0} {
		log, logged := test.NewNullLogger()
		peers := map[process.ID]string{1: "localhost:0", 2: peer}
		port, err := Config{Listen: peers[1], Peers: peers}.listen(log) // It dials nobody.
		require.NoError(t, err)
		require.NoError(t, port.listener.Close())
		require.Len(t, logged.AllEntries(), warnings, peer)
	}
}

package node_test

import (
	"io"
	"log/slog"
	"testing"
	"testing/synctest"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// unread is a writer that blocks until it is closed.
type unread chan struct{}

func (u unread) Write(p []byte) (int, error) {
	<-u
	return len(p), nil
}

func TestABlockedLogStopsNoProcess(t *testing.T) {
	for name, configure := range map[string]func(*node.Config, io.Writer){
		"logrus": func(c *node.Config, w io.Writer) {
			log := logrus.New()
			log.SetOutput(w)
			c.Logger = log
		},
		"slog": func(c *node.Config, w io.Writer) {
			c.Slog = slog.New(slog.NewTextHandler(w, nil))
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w := make(unread)
				t.Cleanup(func() { close(w) })
				c := nodetest.New(t, nodetest.Config{
					Configure: func(_ process.ID, c *node.Config) { configure(c, w) },
				})
				former := c.AwaitLeader()
				c.Kill(former)
				next := c.AwaitLeader()
				c.AwaitDelivered(c.Broadcast(next, []byte("served")))
				for range 5000 {
					c.Node(next).Log().Warn("noise")
				}
				require.NotZero(t, c.Node(next).Vitals().DroppedLogLines)
				c.Stop()
			})
		})
	}
}

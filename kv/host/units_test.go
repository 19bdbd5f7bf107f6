package host_test

import (
	"testing"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/assert"

	"paxon/internal/span"
	"paxon/kv"
	"paxon/kv/host"
	"paxon/kv/kvtest"
	"paxon/kv/redis"
	"paxon/machine"
	"paxon/node"
	"paxon/process"
)

type idle struct{ machine.Machine }

func alone(dir string) node.Config {
	peers := map[process.ID]string{1: "127.0.0.1:0"}
	return node.Config{Cluster: "span", Process: 1, Dir: dir, Peers: peers, Log: "error"}
}

func openMachine(t *testing.T, c machine.Config) error {
	t.Helper()
	c.Node = alone(t.TempDir())
	r, err := machine.Open(c, idle{})
	if err != nil {
		return err
	}
	return r.Close()
}

func listen(t *testing.T, c redis.Config) error {
	t.Helper()
	c.Address, c.Engine, c.Logger = "127.0.0.1:0", kvtest.NewMemory(), logrus.New()
	c.Expiry = kv.NewExpiry(c.Engine, time.Second, c.Logger)
	server, err := redis.Listen(c)
	if err != nil {
		return err
	}
	return server.Close(t.Context())
}

func TestATimeWithoutAUnitIsRefused(t *testing.T) {
	for key, check := range map[string]func(time.Duration) error{
		"Silence":  func(d time.Duration) error { return openMachine(t, machine.Config{Silence: d}) },
		"Patience": func(d time.Duration) error { return openMachine(t, machine.Config{Patience: d}) },
		"Timeout":  func(d time.Duration) error { return listen(t, redis.Config{Timeout: d}) },
		"replaceAfter": func(d time.Duration) error {
			c := alone("data")
			c.ReplaceAfter = d
			return c.Check()
		},
		"timeouts: heartbeat": func(d time.Duration) error {
			c := alone("data")
			c.Timeouts.Heartbeat = d
			return c.Check()
		},
		"joining: timeout": func(d time.Duration) error {
			joining := node.Joining{Via: []string{"http://127.0.0.1:7201"}, Timeout: d}
			return node.Config{Dir: "data", JoinAs: "127.0.0.1:7104", Joining: joining}.Check()
		},
		"commandTimeout": func(d time.Duration) error {
			c := host.Config{Cluster: "span", Process: 1, Dir: "data", Peers: alone("").Peers}
			c.Redis, c.CommandTimeout = "127.0.0.1:0", d
			return c.Check()
		},
	} {
		for _, refused := range []time.Duration{30, span.Least - 1} {
			err := check(refused)
			assert.ErrorContains(t, err, key)
			assert.ErrorContains(t, err, span.NoUnit, key)
		}
		assert.NoError(t, check(0), key)
		assert.NoError(t, check(span.Least), key)
	}
}

// A term lasts six heartbeats at least, and Unread concerns only a client that stalls.
func TestAShortTimeThatWorksIsAccepted(t *testing.T) {
	assert.NoError(t, openMachine(t, machine.Config{TermTimeout: 30}))
	assert.NoError(t, listen(t, redis.Config{Unread: 30}))
}

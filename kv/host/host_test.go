package host_test

import (
	"io"
	"path/filepath"
	"strings"
	"testing"

	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv/host"
	"paxon/process"
)

// open starts a process of a cluster that splits commands, and returns a client of it.
func open(t *testing.T, id process.ID, join bool, peers map[process.ID]string) *redistest.Client {
	t.Helper()
	log := logrus.New()
	log.SetOutput(io.Discard)
	p, err := host.Open(host.Config{
		Cluster: "test", Process: id, Peers: peers, Join: join, Logger: log, Engine: host.DefaultEngine,
		Dir: filepath.Join(t.TempDir(), "d"), Redis: "127.0.0.1:0", SplitCommands: true, AutoInit: true,
	})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, p.Close()) })
	return redistest.Dial(t, p.Clients().String())
}

func TestRedisConnectionsIsTheLimit(t *testing.T) {
	p, err := host.Open(host.Config{
		Cluster: "test", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Log: "error",
		Dir: t.TempDir(), Redis: "127.0.0.1:0", RedisConnections: 7, Engine: host.DefaultEngine,
		AutoInit: true,
	})
	require.NoError(t, err)
	defer p.Close()
	client := redistest.Dial(t, p.Clients().String())
	require.Contains(t, client.Do("INFO", "clients").Text(), "maxclients:7\r\n")
}

// TestMembers adds a second process to a cluster of one, and then removes the first.
func TestMembers(t *testing.T) {
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	alone := map[process.ID]string{1: addresses[0]}
	both := map[process.ID]string{1: addresses[0], 2: addresses[1]}
	c1, c2 := open(t, 1, false, alone), open(t, 2, true, both)
	require.NoError(t, c1.Do("SET", "k", "v").Err())
	members := func(c *redistest.Client, args ...any) ([]string, error) {
		return c.Do(append([]any{"PAXON.MEMBERS"}, args...)...).Texts()
	}
	until := func(c *redistest.Client, lines ...string) {
		t.Helper()
		for {
			list, err := members(c, "list")
			require.NoError(t, err)
			if len(list) == len(lines)+1 {
				require.Contains(t, list[0], "epoch ")
				same := true
				for i, line := range lines {
					same = same && list[i+1] == line
				}
				if same {
					return
				}
			}
		}
	}
	require.ErrorContains(t, c2.Do("SET", "k", "w").Err(),
		"p2 is not a member: expected one of [p1]")
	for range 2 { // Given again, it does no harm.
		answer, err := members(c1, "add", 2, addresses[1])
		require.NoError(t, err)
		require.Len(t, answer, 3)
		require.Contains(t, []string{"target 1 2", "target "}, answer[1])
		until(c1, "target ", "member 1 "+addresses[0]+" here", "member 2 "+addresses[1]+" connected")
	}
	require.Equal(t, "v", c2.Do("GET", "k").Val())

	for expected, args := range map[string][]any{
		"expected LIST, ADD ID HOST:PORT":       nil,
		"x y: expected LIST, ADD ID":            {"x", "y"},
		"process \"0\": expected a number from": {"add", 0, "a:1"},
		"process \"y\": expected a number from": {"replace", 1, "y", "a:1"},
		"expected host:port":                    {"add", 3, "nowhere"},
		"expected that one that stays is asked": {"remove", 2},
		"itself: expected that one that stays":  {"remove-proposer", 2},
		"process \"z\": expected a number":      {"add-proposer", "z", "a:1"},
		"members: 3: \"\": expected host:port":  {"add-proposer", 3, ""},
	} {
		_, err := members(c2, args...)
		require.ErrorContains(t, err, expected)
	}
	_, err = members(c2, "remove", 1)
	require.NoError(t, err)
	until(c2, "target ", "none 1 "+addresses[0]+" connected", "member 2 "+addresses[1]+" here")
	require.NoError(t, c2.Do("SET", "k", "w").Err())
	_, err = members(c1, "remove", 2)
	require.ErrorContains(t, err, "expected")
}

// TestMembersAtOnce asks two processes for a change at the same time. Both changes must be made.
func TestMembersAtOnce(t *testing.T) {
	addresses, err := ports.Free(4)
	require.NoError(t, err)
	peers := map[process.ID]string{1: addresses[0], 2: addresses[1]}
	clients := []*redistest.Client{open(t, 1, false, peers), open(t, 2, false, peers)}
	for i := range 2 {
		id := process.ID(i + 3)
		open(t, id, true, map[process.ID]string{1: addresses[0], id: addresses[i+2]})
	}
	var g errgroup.Group
	for i, c := range clients {
		g.Go(func() error { return c.Do("PAXON.MEMBERS", "ADD", i+3, addresses[i+2]).Err() })
	}
	require.NoError(t, g.Wait())
	for _, c := range clients {
		for {
			list, err := c.Do("PAXON.MEMBERS", "LIST").Texts()
			require.NoError(t, err)
			text := strings.Join(list, "\n")
			if list[1] == "target " && strings.Contains(text, "member 3") {
				require.Contains(t, text, "member 4")
				break
			}
		}
	}
}

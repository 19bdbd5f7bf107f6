package node

import (
	"context"
	"fmt"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/caspaxos"
	"paxon/internal/tooling/proxy"
	"paxon/process"
)

// registersCluster is processes of CASPaxos that reach each other through relays.
type registersCluster struct {
	t       testing.TB
	ctx     context.Context
	dir     string
	relays  map[process.ID]*proxy.Relay
	members []process.ID // The cluster began with them.
	change  func(c *RegistersConfig)
	running map[process.ID]*Registers
}

// newRegistersCluster starts three processes, and makes relays for three more. Change may alter their
// configurations.
func newRegistersCluster(t testing.TB, change func(c *RegistersConfig)) *registersCluster {
	t.Helper()
	ctx, cancel := context.WithTimeout(context.Background(), guard)
	t.Cleanup(cancel)
	c := &registersCluster{
		t: t, ctx: ctx, dir: t.TempDir(), relays: map[process.ID]*proxy.Relay{}, change: change,
		running: map[process.ID]*Registers{},
	}
	for id := process.ID(1); id <= 6; id++ {
		c.relays[id] = newRelay(t)
		if id <= 3 {
			c.members = append(c.members, id)
		}
	}
	t.Cleanup(func() {
		for _, r := range c.running {
			_ = r.Close() // A test that needs the error has closed it itself.
		}
	})
	c.open(c.members...)
	for _, r := range c.running {
		require.NoError(t, r.AwaitFounding(ctx))
	}
	return c
}

// open starts processes. Those that the cluster did not begin with wait to be added.
func (c *registersCluster) open(ids ...process.ID) {
	c.t.Helper()
	for _, id := range ids {
		config := RegistersConfig{
			Cluster: "test", Process: id, Dir: filepath.Join(c.dir, id.String()),
			Peers: map[process.ID]string{id: c.relays[id].Address()}, Join: true,
			Listen: "127.0.0.1:0", Logger: testLogger(), AutoInit: true,
		}
		for _, member := range c.members {
			config.Peers[member] = c.relays[member].Address()
			config.Join = config.Join && member != id
		}
		config.Storage.SegmentBytes = 4 << 20
		if c.change != nil {
			c.change(&config)
		}
		r, err := OpenRegisters(config)
		require.NoError(c.t, err)
		c.running[id] = r
		c.relays[id].Point(r.Addr().String(), r.host.Ended)
	}
}

func (c *registersCluster) close(ids ...process.ID) {
	c.t.Helper()
	for _, id := range ids {
		require.NoError(c.t, c.running[id].Close())
		delete(c.running, id)
	}
}

// fill changes n keys at the same time, spread over the running processes.
func (c *registersCluster) fill(n int, value string) {
	c.t.Helper()
	var ids []process.ID
	for id := range c.running {
		ids = append(ids, id)
	}
	var g errgroup.Group
	g.SetLimit(32)
	for i := range n {
		g.Go(func() error {
			set := caspaxos.Set{Value: []byte(value)}
			_, err := c.running[ids[i%len(ids)]].Change(c.ctx, strconv.Itoa(i), set)
			return err
		})
	}
	require.NoError(c.t, g.Wait())
}

// holds requires that a process reads a value at each of the first keys.
func (c *registersCluster) holds(id process.ID, value string) {
	c.t.Helper()
	var g errgroup.Group // A read that meets another proposer's round backs off, so the reads overlap.
	for i := range 100 {
		g.Go(func() error {
			s, err := c.running[id].Read(c.ctx, strconv.Itoa(i))
			if err == nil && string(s.Value) != value {
				return fmt.Errorf("%d at %v is %q, expected %q", i, id, s.Value, value)
			}
			return err
		})
	}
	require.NoError(c.t, g.Wait())
}

// keys lists the keys that exist.
func (c *registersCluster) keys(id process.ID) (keys []string) {
	c.t.Helper()
	for at := (caspaxos.Place{Whole: true}); !at.End(); {
		listed, next, err := c.running[id].List(c.ctx, at, 0)
		require.NoError(c.t, err)
		for _, k := range listed {
			if k.Exists {
				keys = append(keys, k.Key)
			}
		}
		at = next
	}
	return keys
}

func TestRegisters(t *testing.T) {
	c := newRegistersCluster(t, nil)
	c.fill(100, "a")
	for _, id := range c.members {
		c.holds(id, "a")
	}
	require.Len(t, c.keys(2), 100)
	o, err := c.running[2].Change(c.ctx, "0", caspaxos.CompareAndSet{Version: 7, Value: []byte("b")})
	require.NoError(t, err)
	require.Equal(t, false, o.Result)
	_, err = c.running[1].Change(c.ctx, string(make([]byte, 1<<17)), caspaxos.Set{})
	var over *OverLimitError
	require.ErrorAs(t, err, &over)
}

// A process that was down reads what was changed meanwhile. After all were down, all read everything.
func TestRegistersRestart(t *testing.T) {
	t.Parallel()
	c := newRegistersCluster(t, nil)
	c.fill(100, "a")
	c.close(3)
	c.fill(100, "b")
	c.open(3)
	c.close(1)
	c.holds(3, "b")
	c.fill(100, "c")
	c.open(1)
	c.close(1, 2, 3)
	c.open(1, 2, 3)
	c.holds(1, "c")
	_, err := c.running[1].Change(c.ctx, "0", caspaxos.Append{Value: []byte("d")})
	require.NoError(t, err)
	s, err := c.running[2].Read(c.ctx, "0")
	require.NoError(t, err)
	require.Equal(t, "cd", string(s.Value))
}

// A process that is not a member says so.
func TestRegistersNotMember(t *testing.T) {
	c := newRegistersCluster(t, nil)
	c.open(4)
	_, err := c.running[4].Change(c.ctx, "k", caspaxos.Set{})
	var not *NotMemberError
	require.ErrorAs(t, err, &not)
	require.ErrorAs(t, c.running[4].Reconfigure(c.ctx, []process.ID{1, 4}, nil), &not)
	require.NoError(t, c.running[1].Reconfigure(c.ctx, []process.ID{1, 2}, nil))
	for {
		_, err := c.running[3].Read(c.ctx, "k")
		if err != nil {
			require.ErrorAs(t, err, &not)
			require.Equal(t, []process.ID{1, 2}, not.Members)
			return
		}
	}
}

// The registers of crash-stop and of Winter offer changes and reads, and nothing else.
func TestRegistersWithoutStorage(t *testing.T) {
	t.Parallel()
	for _, registers := range []string{"crash-stop", "winter"} {
		t.Run(registers, func(t *testing.T) {
			c := newRegistersCluster(t, func(c *RegistersConfig) { c.Registers = registers })
			c.fill(100, "a")
			c.holds(1, "a")
			_, _, err := c.running[1].List(c.ctx, caspaxos.Place{Whole: true}, 0)
			require.ErrorIs(t, err, ErrNoRegisters)
			require.ErrorIs(t, c.running[1].Reconfigure(c.ctx, []process.ID{1}, nil), ErrNoRegisters)
		})
	}
}

// Mistakes in a configuration are reported before anything starts.
func TestRegistersConfig(t *testing.T) {
	good := RegistersConfig{
		Cluster: "c", Process: 1, Dir: "d",
		Peers: map[process.ID]string{1: "a:1", 2: "a:2", 3: "a:3"},
	}
	require.NoError(t, good.Check())
	for expected, change := range map[string]func(c *RegistersConfig){
		"the prepare quorum [p1] misses the accept quorum [p2 p3]": func(c *RegistersConfig) {
			c.Prepare = caspaxos.Quorums{Among: []process.ID{1, 2, 3}, Least: 1}
		},
		"expected some of [1 2 3]": func(c *RegistersConfig) {
			c.Accept = caspaxos.Quorums{Sets: [][]process.ID{{1, 4}}}
		},
		"registers": func(c *RegistersConfig) { c.Registers = "fall" },
		"at least one member": func(c *RegistersConfig) {
			c.Join, c.Peers = true, map[process.ID]string{1: "a:1"}
		},
	} {
		c := good
		change(&c)
		require.ErrorContains(t, c.Check(), expected)
	}
}

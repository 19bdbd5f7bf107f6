package machine_test

import (
	"bufio"
	"bytes"
	"cmp"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/internal/typed"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
)

// writesTypes reports whether a backup of a counter has format 2.
func (c *cluster) writesTypes(id process.ID) (yes bool) {
	c.t.Helper()
	var backup bytes.Buffer
	_, err := c.at[id].Backup(machine.AllowStale(c.ctx), &backup)
	require.NoError(c.t, err)
	_, err = image.Read(&backup, func(_ string, _ register.Instance, _ []byte, body io.Reader) error {
		all, err := io.ReadAll(body)
		yes = bytes.HasPrefix(all, []byte(typed.MapMark))
		return err
	})
	require.NoError(c.t, err)
	return yes
}

// forgetFormat makes the next start of a process the first one of this build.
func forgetFormat(t *testing.T, config *machine.Config) {
	t.Helper()
	require.NoError(t, config.Node.Storage.FS.RemoveAll(config.Node.Dir+"/machine/typed"))
}

func TestFormat2WaitsForAllReplicasAndThenStays(t *testing.T) {
	run(t, nodetest.Config{}, nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		require.True(t, c.writesTypes(1), "a new cluster")
		c.pass(time.Second)
		c.Stop(1, 2, 3)
		c.Start(1)
		require.True(t, c.writesTypes(1), "after a restart, alone and without a snapshot")

		c.Stop(1)
		c.prepare = func(config *machine.Config, _ *counter) { forgetFormat(t, config) }
		c.Start(1, 2)
		c.do(c.at[1], "a", 2)
		require.False(t, c.writesTypes(1), "p3 may have an earlier build")
		c.Start(3)
		c.do(c.at[3], "a", 3)
		c.pass(time.Second)
		c.Stop(3)
		require.True(t, c.writesTypes(1))

		c.truncate(1, 2)
		c.empty(2)
		c.agree(map[string]int{"a": 3}, 1, 2)
		require.True(t, c.writesTypes(2), "it has fetched such a snapshot")
	})
}

func TestAVariantWithLiarsKeepsFormat1(t *testing.T) {
	run(t, byzantine(), nil, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(time.Second)
		require.False(t, c.writesTypes(1))
	})
}

// p2 cannot reach p3, so it still writes format 1 when p1 has changed over. Likewise p3.
func TestDigestsOfDifferentFormatsAreNotCompared(t *testing.T) {
	digests := func(config *machine.Config, _ *counter) {
		config.DigestEvery = 100 * time.Millisecond
		forgetFormat(t, config)
	}
	run(t, nodetest.Config{}, digests, func(c *cluster) {
		c.Stop(1, 2, 3)
		c.Cut(2, 3)
		c.Cut(3, 2)
		c.Start(1, 2, 3)
		c.do(c.at[1], "a", 1)
		c.pass(5 * time.Second)
		require.True(t, c.writesTypes(1))
		require.False(t, c.writesTypes(2) || c.writesTypes(3))
		c.Heal()
		c.pass(20 * time.Second)
		c.agree(map[string]int{"a": 1}, 1, 2, 3)
		_, err := c.at[3].View(func(m *counter) { m.counts["b"] = 1 })
		require.NoError(t, err)
		require.ErrorContains(t, c.AwaitEnd(3), "different states")
	})
}

// Behind a buffer, format 2 would tell which memory is shared. That may differ between correct replicas.
func TestADigestBehindABufferKeepsFormat1(t *testing.T) {
	buffered := func(config *machine.Config, m *counter) {
		config.DigestEvery = 100 * time.Millisecond
		shared := []int{1}
		lists := map[int][]int{1: shared, 2: shared}
		if config.Node.Process == 3 {
			lists[2] = []int{1}
		}
		m.snapshot = func(counts machine.Image) (machine.Image, error) {
			rest := machine.MapImage(lists)
			return func(w io.Writer) error {
				b := bufio.NewWriter(w)
				return cmp.Or(counts(b), rest(b), b.Flush())
			}, nil
		}
	}
	run(t, nodetest.Config{}, buffered, func(c *cluster) {
		c.do(c.at[1], "a", 1)
		c.pass(5 * time.Second)
		c.agree(map[string]int{"a": 1}, 1, 2, 3)
		require.True(t, c.writesTypes(3))
	})
}

// Replicas compare results, also with those of an earlier build.
func TestApplyKeepsFormat1(t *testing.T) {
	var result bytes.Buffer
	m := newSingle(func(*int) string {
		require.NoError(t, machine.MapImage(map[int]int{})(&result))
		return result.String()
	})
	newDirectory(t).answers(m, "dump", "\x00\x01\x00")
}

// A newcomer knows no members at first. That must not count as having met them all.
func TestANewcomerWaitsForAllReplicasToo(t *testing.T) {
	upgraded := func(config *machine.Config, _ *counter) { forgetFormat(t, config) }
	run(t, nodetest.Config{Spares: 1}, upgraded, func(c *cluster) {
		c.Stop(1, 2, 3)
		c.Start(1, 2, 4)
		c.edit(node.Edit{Learn: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)}})
		c.do(c.at[4], "a", 1)
		require.False(t, c.writesTypes(4), "p3 may have an earlier build")
		c.Start(3)
		c.pass(5 * time.Second)
		require.True(t, c.writesTypes(4))
	})
}

// p3 has missed that p4 was added, and has met all members that it knows of.
func TestAReplicaThatLagsWaitsForTheLatestMembers(t *testing.T) {
	upgraded := func(config *machine.Config, _ *counter) { forgetFormat(t, config) }
	run(t, nodetest.Config{Spares: 1}, upgraded, func(c *cluster) {
		c.Stop(1, 2, 3)
		c.Start(1, 2, 4)
		c.edit(node.Edit{Learn: []process.ID{4}, Addresses: map[process.ID]string{4: nodetest.Address(4)}})
		c.do(c.at[4], "a", 1)
		c.Stop(4)
		for _, id := range []process.ID{1, 2} {
			c.Delay(id, 3, 50*time.Millisecond)
		}
		c.Start(3)
		c.do(c.at[3], "a", 2)
		require.False(t, c.writesTypes(3), "p4 may have an earlier build")
	})
}

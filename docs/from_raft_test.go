package docs

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/secure"
	"paxon/process"
)

func own(ctx context.Context, r *machine.Replica[store], name string) error {
	return r.Lead(ctx, func(ctx context.Context, t *machine.Term) error {
		if _, err := t.Do(ctx, []byte("owner="+name)); err != nil { // Not r.Do.
			return err
		}
		<-ctx.Done() // The leader's work goes here. Outside resources get t.Number().
		return nil
	})
}

func set(ctx context.Context, r *machine.Replica[store], key, value string) (old string, err error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second) // Without a majority, a command waits.
	defer cancel()
	t, err := r.AsLeader(ctx) // It replaces State() == raft.Leader.
	if err != nil {
		return "", err // A *machine.NotLeaderError names the leader.
	}
	result, err := t.Do(ctx, []byte(key+"="+value)) // It replaces Apply.
	old, _ = result.Local.(string)                  // It replaces Response().
	return old, err
}

func get(ctx context.Context, r *machine.Replica[store], key string) (value string, err error) {
	err = r.Read(ctx, func(m store) { value = m[key] })
	return value, err
}

func getStale(r *machine.Replica[store], key string) (value string, err error) {
	_, err = r.View(func(m store) { value = m[key] })
	return value, err
}

type store map[string]string

func (m store) ApplyAndReply(c machine.Command) (result []byte, local any) {
	key, value, _ := strings.Cut(string(c.Bytes), "=")
	old := m[key]
	m[key] = value
	return nil, old
}

func (m store) Apply(c machine.Command) []byte {
	result, _ := m.ApplyAndReply(c)
	return result
}

func (m store) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }
func (m store) Restore(r io.Reader) error           { return machine.RestoreMap(m, r) }

// configure describes a process. At its first start it joins by the URLs of members, or else is a founder.
func configure(dir, name, address, secretFile string, members ...string) (node.Config, error) {
	own := node.Config{Dir: dir, Name: name, JoinAs: address, TLS: secure.Files{Secret: secretFile}}
	c, started, err := own.Recall()
	switch {
	case err != nil:
		return c, err
	case started: // The directory knows the cluster.
	case len(members) > 0:
		c.Joining.Via = members
	default:
		c.Cluster, c.Process, c.Peers = "store", 1, map[process.ID]string{1: address}
	}
	c.Slog = slog.Default()
	return c, nil
}

func open(c node.Config) (*machine.Replica[store], error) {
	return machine.Open(machine.Config{Node: c, FirstVersion: 1}, store{})
}

// shards has the same names at all processes. A command is a name, a slash, and the command of that machine.
type shards map[string]machine.Machine

func (m shards) Apply(c machine.Command) []byte {
	name, rest, _ := bytes.Cut(c.Bytes, []byte("/"))
	if shard := m[string(name)]; shard != nil {
		c.Bytes = rest
		return shard.Apply(c)
	}
	return []byte("no such shard")
}

func (m shards) Snapshot() (machine.Snapshot, error) {
	images := map[string][]byte{}
	for name, shard := range m {
		var image bytes.Buffer
		write, err := shard.Snapshot()
		if err == nil {
			err = write(&image)
		}
		if err != nil {
			return nil, err
		}
		images[name] = image.Bytes()
	}
	return machine.MapImage(images), nil
}

func (m shards) Restore(r io.Reader) error {
	images := map[string][]byte{}
	err := machine.RestoreMap(images, r)
	for name, shard := range m {
		if err == nil {
			err = shard.Restore(bytes.NewReader(images[name]))
		}
	}
	return err
}

func TestThePageForRaftUsersShowsCompiledCode(t *testing.T) {
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(fileText(t, "from-raft.md"), -1)
	require.Len(t, blocks, 5)
	for _, block := range blocks {
		require.Contains(t, fileText(t, "from_raft_test.go"), block[1])
	}
}

func TestThePortedStoreGetsAnOwner(t *testing.T) {
	free, err := ports.Free(1)
	require.NoError(t, err)
	c, err := configure(t.TempDir(), "a", free[0], "")
	require.NoError(t, err)
	r, err := open(c)
	require.NoError(t, err)
	require.NoError(t, r.Node().Init())
	ended := make(chan error, 1)
	go func() { ended <- own(t.Context(), r, "ann") }()
	require.Eventually(t, func() bool {
		owner, err := get(t.Context(), r, "owner")
		return err == nil && owner == "ann"
	}, time.Minute, time.Millisecond)
	require.NoError(t, r.Close())
	require.ErrorIs(t, <-ended, machine.ErrClosed)
}

func TestThePortedStoreGrowsAndRestarts(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	free, err := ports.Free(2)
	require.NoError(t, err)
	dirs := []string{t.TempDir(), t.TempDir()}
	start := func(i int, members ...string) *machine.Replica[store] {
		c, err := configure(dirs[i], fmt.Sprint("n", i), free[i], "", members...)
		require.NoError(t, err)
		r, err := open(c)
		require.NoError(t, err)
		t.Cleanup(func() { _ = r.Close() })
		return r
	}
	founder := start(0)
	require.NoError(t, founder.Node().Init())
	require.NoError(t, founder.Node().AwaitLeader(ctx))
	for _, expected := range []string{"", "v"} {
		old, err := set(ctx, founder, "k", "v")
		require.NoError(t, err)
		require.Equal(t, expected, old)
	}
	member := httptest.NewServer(api.NewReplica(founder))
	defer member.Close()
	newcomer := start(1, member.URL)
	require.NoError(t, newcomer.Node().AwaitMembers(ctx, func(all []node.Member) bool {
		return len(all) == 2 && all[1].Role == node.RoleMember
	}))
	require.NoError(t, newcomer.Close())
	require.NoError(t, founder.Close())
	_, err = getStale(newcomer, "k")
	require.ErrorIs(t, err, machine.ErrClosed)

	for _, r := range []*machine.Replica[store]{start(0), start(1)} {
		value, err := get(ctx, r, "k")
		require.NoError(t, err)
		require.Equal(t, "v", value)
	}
}

func TestShardsInTheSimulator(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[shards]{
		New: func() shards { return shards{"a": store{}, "b": tally{}} },
		Command: func(r *rand.Rand, _ shards) []byte {
			return fmt.Appendf(nil, "%c/%d=%d", 'a'+r.IntN(3), r.IntN(3), r.IntN(3))
		},
		Show:  func(m shards) string { return fmt.Sprint(m) },
		Seeds: 20,
	})
}

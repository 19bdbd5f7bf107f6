package docs

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/node"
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

type store map[string]string

func (m store) Apply(c machine.Command) []byte {
	key, value, _ := strings.Cut(string(c.Bytes), "=")
	m[key] = value
	return nil
}

func (m store) Snapshot() (machine.Snapshot, error) { return machine.MapImage(m), nil }
func (m store) Restore(r io.Reader) error           { return machine.RestoreMap(m, r) }

func configure(dir, secretFile string, id process.ID, peers map[process.ID]string) node.Config {
	return node.Config{
		Cluster: "store", Process: id, Peers: peers, Dir: dir,
		TLS: secure.Files{Secret: secretFile}, Slog: slog.Default(),
	}
}

func open(c node.Config) (*machine.Replica[store], error) {
	return machine.Open(machine.Config{Node: c, FirstVersion: 1}, store{})
}

func get(ctx context.Context, r *machine.Replica[store], key string) (value string, err error) {
	err = r.Read(ctx, func(m store) { value = m[key] })
	return value, err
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
	require.Len(t, blocks, 3)
	for _, block := range blocks {
		require.Contains(t, fileText(t, "from_raft_test.go"), block[1])
	}
}

func TestThePortedStoreGetsAnOwner(t *testing.T) {
	free, err := ports.Free(1)
	require.NoError(t, err)
	r, err := open(configure(t.TempDir(), "", 1, map[process.ID]string{1: free[0]}))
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

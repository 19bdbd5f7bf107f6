package torture

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/client"
	"paxon/client/clienttest"
	"paxon/cmd/paxon/cluster"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// veteran is a stopped cluster of one on real files. Its history fills several segments of the log.
type veteran struct {
	*nodetest.Cluster
	files Files
	last  tob.Position
}

func newVeteran(t *testing.T) veteran {
	t.Helper()
	v := veteran{files: Files{Storage: filepath.Join(t.TempDir(), "1")}}
	v.Cluster = nodetest.New(t, nodetest.Config{Processes: 1, Configure: func(_ process.ID, c *node.Config) {
		c.Dir, c.Storage.FS = v.files.Storage, vfs.Default
		c.Storage.SegmentBytes, c.Options.Limits.CheckpointBatches = 256<<10, 2
	}})
	for range 20 {
		v.last = v.Broadcast(1, make([]byte, largePayload))
	}
	v.Stop(1)
	return v
}

// read reads the whole history of the running process.
func (v veteran) read(ctx context.Context) error {
	for d, err := range v.Node(1).Deliveries(ctx, tob.Position{Instance: 1}) {
		if err != nil || d.Position == v.last {
			return err
		}
	}
	return ctx.Err()
}

// flip changes a byte of the first file that matches a pattern.
func (v veteran) flip(t *testing.T, pattern string, place int) damagedFile {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(v.files.Storage, pattern))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	whole, err := os.ReadFile(paths[0])
	require.NoError(t, err)
	changed := slices.Clone(whole)
	changed[place] ^= 1
	require.NoError(t, os.WriteFile(paths[0], changed, 0o600))
	return damagedFile{path: paths[0], whole: whole}
}

func TestDamageThatNoStartReadsIsMended(t *testing.T) {
	t.Parallel()
	v := newVeteran(t)
	for pattern, place := range map[string]int{"log/*.seg": largePayload / 2, "history/*.rows": 50} {
		require.NoError(t, v.files.mendHistory(t.Context(), v.flip(t, pattern, place)))
		v.Start(1)
		require.NoError(t, v.read(t.Context()), pattern)
		v.Stop(1)
	}
}

func TestAProcessShowsItsHistoryAfterEachDamage(t *testing.T) {
	t.Parallel()
	v, f := newVeteran(t), newFake(t)
	m := &member{ctx: t.Context(), id: 1, died: func(err error) { t.Error(err) }}
	m.run = func(ctx context.Context, id process.ID) (Machine, error) {
		if err := v.TryStart(id); err != nil {
			return nil, &cluster.DiedError{Process: id, Err: err}
		}
		return f.start(ctx, id)
	}
	for seed := range uint64(12) {
		require.NoError(t, m.startDamaged(t.Context(), v.files, rand.New(rand.NewPCG(seed, 0))))
		require.NoError(t, v.read(t.Context()), "seed %d", seed)
		m.kill(false)
		v.Stop(1)
	}
}

// The check of the directory does not read the file, so the start must face the damage.
func TestDamageThatTheCheckDoesNotNameStays(t *testing.T) {
	t.Parallel()
	v := newVeteran(t)
	d := v.flip(t, "starts.json", 0)
	require.NoError(t, v.files.mendHistory(t.Context(), d))
	now, err := os.ReadFile(d.path)
	require.NoError(t, err)
	require.NotEqual(t, d.whole, now)
}

// A process starts on a damaged file without a word, and lacks its messages from then on.
func TestDamageThatNothingNamesFails(t *testing.T) {
	t.Parallel()
	f := newFake(t)
	config := f.config()
	f.strict(t, &config, func(string) error { return nil })
	f.each = func(m *clienttest.Member) {
		now, _ := os.ReadFile(filepath.Join(config.Files(m.ID).Storage, "log")) // It may be gone.
		if string(now) != testStorage {
			m.Tamper(func(client.Delivery) []client.Delivery { return nil })
		}
	}
	r := &broadcasts{round: newRound(config)}
	r.work = r
	defer r.close()
	require.NoError(t, r.startAll(t.Context(), func(error) {}))
	r.clients()
	require.NoError(t, r.settle(t.Context()))

	require.NoError(t, r.hit(t.Context(), t.Context(), r.members[1], fault{kind: Damage}))
	same, _, err := r.compare()
	require.NoError(t, err)
	require.False(t, same, "TT3")
}

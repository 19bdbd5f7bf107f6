package backupcmd

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv/host"
	"paxon/machine"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
	"paxon/process"
)

func storeConfig(t *testing.T, cluster, engine string) host.Config {
	t.Helper()
	return host.Config{
		Cluster: cluster, Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Redis: "127.0.0.1:0", Engine: engine, Log: "error", CommandTimeout: time.Minute, AutoInit: true,
	}
}

// stoppedStore returns the directory of a process of a store, with one key.
func stoppedStore(t *testing.T, engine string) string {
	t.Helper()
	config := storeConfig(t, "shop", engine)
	p, err := host.Open(config)
	require.NoError(t, err)
	defer func() { require.NoError(t, p.Close()) }()
	client := redistest.Dial(t, p.Clients().String())
	require.NoError(t, client.Do("SET", "colour", "green").Err())
	return config.Dir
}

func TestEachCommandShowsHowFarASurvivorHasDecided(t *testing.T) {
	t.Parallel()
	for _, engine := range []string{host.OrderedEngine, "generalized"} {
		var taken, verified, checked, notes strings.Builder
		b, file := &Backup{Dir: stoppedStore(t, engine)}, filepath.Join(t.TempDir(), "backup")
		require.NoError(t, b.Take(t.Context(), file, Streams{Out: &taken, Notes: &notes}))
		require.Empty(t, notes.String())
		require.Regexp(t, "1 item, as of instance [1-9]", taken.String())
		require.NoError(t, Verify(t.Context(), file, Streams{Out: &verified, Notes: io.Discard}))
		require.Equal(t, taken.String(), verified.String())
		require.NoError(t, Check(t.Context(), b.Dir, &checked))
		for _, out := range []string{taken.String(), checked.String()} {
			require.Regexp(t, "(?m)^decided +up to instance [1-9]", out, engine)
		}
	}
}

// words is a state machine whose snapshots and commands are not those of a store.
type words struct{ snapshot string }

func (words) Apply(machine.Command) []byte { return nil }
func (words) Restore(io.Reader) error      { return nil }

func (m words) Snapshot() (machine.Image, error) {
	return func(w io.Writer) error {
		_, err := io.WriteString(w, m.snapshot)
		return err
	}, nil
}

func TestTheDirectoryOfAReplicaLeadsToItsOwnBackup(t *testing.T) {
	t.Parallel()
	for _, snapshot := range []string{"", "x", "longer than the first bytes of a store"} {
		config := node.Config{
			Cluster: "words", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
			Log:      "error",
			AutoInit: true,
		}
		r, err := machine.Open(machine.Config{Node: config}, words{snapshot})
		require.NoError(t, err)
		_, err = r.Do(t.Context(), []byte("a word"))
		require.NoError(t, err)
		if snapshot != "" {
			_, err = r.Truncate(t.Context())
			require.NoError(t, err)
		}
		require.NoError(t, r.Close())

		b, file := &Backup{Dir: config.Dir}, filepath.Join(t.TempDir(), "backup")
		err = b.Take(t.Context(), file, Streams{Out: io.Discard, Notes: io.Discard})
		require.ErrorContains(t, err, "Begin on a backup", snapshot)
	}
}

func TestTheDecidedLineCountsNoVote(t *testing.T) {
	var out strings.Builder
	h := backup.Header{Kind: backup.Broadcast, Source: backup.Directory, First: 1, Decided: 41, Next: 57}
	require.NoError(t, describe(&out, backup.Summary{Header: h}))
	require.Contains(t, out.String(), "1 to 56\ndecided  up to instance 40, with votes up to 56\n")
	require.Equal(t, "up to instance 0, with votes up to 300", decided(backup.Header{Decided: 1, Next: 301}))
	require.Contains(t, decided(backup.Header{Decided: 1, Next: 1}), "has no history")
}

func TestVotesThatAreLeftOutGetAWarning(t *testing.T) {
	require.Empty(t, leftOutWarning(&node.Survivor{Next: 11}))
	require.Regexp(t, "before instance 11, .* up to instance 311: acknowledged writes may be missing",
		leftOutWarning(&node.Survivor{Next: 11, Beyond: 311}))
}

func TestADirectoryIsCheckedBetweenItsRestoreAndItsFirstStart(t *testing.T) {
	t.Parallel()
	file, summary := piped(t, &Backup{Dir: stoppedStore(t, host.OrderedEngine)})
	config := storeConfig(t, summary.Name("shop"), host.OrderedEngine)
	require.Error(t, Check(t.Context(), config.Dir, io.Discard), "an empty one may lack its volume")
	_, err := host.Restore(t.Context(), config, bytes.NewReader(file))
	require.NoError(t, err)

	var out strings.Builder
	require.NoError(t, Check(t.Context(), config.Dir, &out))
	require.Contains(t, out.String(), "it has no history, and has never voted; its snapshot is whole")
	err = (&Backup{Dir: config.Dir}).Take(t.Context(), pipe, Streams{Out: io.Discard, Notes: io.Discard})
	require.ErrorContains(t, err, "it has no history")

	images, err := filepath.Glob(filepath.Join(config.Dir, "machine", "*.image"))
	require.NoError(t, err)
	require.NoError(t, os.Truncate(images[0], 30))
	require.ErrorContains(t, Check(t.Context(), config.Dir, io.Discard), images[0])
	require.NoError(t, os.Remove(images[0]))
	require.ErrorContains(t, Check(t.Context(), config.Dir, io.Discard), "has no snapshot")
}

func TestASurvivorWithACorruptLogNamesOtherSources(t *testing.T) {
	t.Parallel()
	b := &Backup{Dir: stoppedStore(t, host.OrderedEngine)}
	segments, err := filepath.Glob(filepath.Join(b.Dir, "log", "[0-9]*"))
	require.NoError(t, err)
	require.NotEmpty(t, segments)
	for _, segment := range segments {
		require.NoError(t, os.Truncate(segment, 0))
	}
	err = b.Take(t.Context(), pipe, Streams{Out: io.Discard, Notes: io.Discard})
	require.ErrorContains(t, err, "is corrupt")
	require.ErrorContains(t, err, "another survivor, or restore the last backup")
	require.NotRegexp(t, "restore the file|replace this process", err.Error())
}

func TestAGarbledEndGivesABackupWithAWarning(t *testing.T) {
	t.Parallel()
	config := storeConfig(t, "shop", host.OrderedEngine)
	p, err := host.Open(config)
	require.NoError(t, err)
	client := redistest.Dial(t, p.Clients().String())
	require.NoError(t, client.Do("SET", "kept", "green").Err())
	require.NoError(t, client.Do("SET", "lost", strings.Repeat("x", 5000)).Err())
	require.NoError(t, p.Close())
	path := filepath.Join(config.Dir, "log", "000001.seg")
	log, err := os.ReadFile(path)
	require.NoError(t, err)
	copy(log[4096:], bytes.Repeat([]byte{0xa5}, 4096))
	require.NoError(t, os.WriteFile(path, log, 0o600))

	var out, notes strings.Builder
	b, file := &Backup{Dir: config.Dir}, filepath.Join(t.TempDir(), "backup")
	require.NoError(t, b.Take(t.Context(), file, Streams{Out: &out, Notes: &notes}))
	require.Contains(t, out.String(), "1 item,")
	require.Contains(t, notes.String(), path+", where the log is garbled: acknowledged writes may be missing")
	require.ErrorContains(t, Check(t.Context(), config.Dir, io.Discard), path+" is corrupt")
}

func TestASurvivorWithSharedDisksWarns(t *testing.T) {
	for variant, advice := range map[string]string{
		"summer":                     "start this process",
		"spring+summer":              "start a majority",
		"summer, machine sessions=1": "start this process",
	} {
		require.Contains(t, sharedVotesWarning(storage.Identity{Variant: variant, Process: 1}), advice)
	}
}

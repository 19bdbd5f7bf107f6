package backupcmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/cli"
	"paxon/internal/harness/redistest"
	"paxon/kv/host"
	"paxon/machine"
	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/register"
)

func command(t *testing.T, to ...string) *Backup {
	t.Helper()
	b := &Backup{Timeout: time.Minute}
	f := pflag.NewFlagSet("backup", pflag.ContinueOnError)
	b.Connection.AddFlags(f, "")
	require.NoError(t, f.Set("to", strings.Join(to, ",")))
	return b
}

func serve(t *testing.T, h http.Handler) (url string) {
	t.Helper()
	s := httptest.NewServer(h)
	t.Cleanup(s.Close)
	return s.URL
}

// broadcasting returns the API of a cluster with a history of two blocks.
func broadcasting(t *testing.T) http.Handler {
	t.Helper()
	c := nodetest.New(t, nodetest.Config{Processes: 1})
	c.Broadcast(1, make([]byte, 1500<<10))
	return api.New(c.Node(1))
}

// piped returns a backup as standard output gets it.
func piped(t *testing.T, b *Backup) ([]byte, backup.Summary) {
	t.Helper()
	var out, notes bytes.Buffer
	require.NoError(t, b.Take(t.Context(), pipe, Streams{Out: &out, Notes: &notes}))
	s, err := backup.Verify(t.Context(), bytes.NewReader(out.Bytes()))
	require.NoError(t, err)
	require.Contains(t, notes.String(), "cluster: "+s.Name(s.Cluster))
	return out.Bytes(), s
}

func environment(cluster, dir, server string) node.Source {
	return node.Source{Environment: []string{
		"PAXON_CLUSTER=" + cluster, "PAXON_DIR=" + dir, "PAXON_PROCESS=1",
		"PAXON_PEERS=1=127.0.0.1:0", server,
	}}
}

func TestAFileIsPrivateAndWhole(t *testing.T) {
	working := broadcasting(t)
	file := filepath.Join(t.TempDir(), "demo.backup")
	var out bytes.Buffer
	b := command(t, serve(t, http.NotFoundHandler()), serve(t, working))
	require.NoError(t, b.Take(t.Context(), file, Streams{Out: &out}))
	require.Contains(t, out.String(), "1 message in the instances 1 to 2")
	info, err := os.Stat(file)
	require.NoError(t, err)
	require.EqualValues(t, 0o600, info.Mode().Perm())
	whole, err := os.ReadFile(file)
	require.NoError(t, err)

	cut := serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write(whole[:len(whole)-1])
	}))
	err = command(t, cut).Take(t.Context(), file, Streams{})
	require.ErrorContains(t, err, cut+" has sent no whole backup")
	for n := len(whole) - 100; n < len(whole); n++ {
		part := source{"p1", time.Minute, func(context.Context, register.Instance) (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(whole[:n])), nil
		}, nil, nil}
		_, _, err := part.copy(t.Context(), io.Discard, nil)
		require.Error(t, err, "a proxy has ended the answer after %d bytes", n)
	}
	left, err := filepath.Glob(file + "*")
	require.NoError(t, err)
	require.Equal(t, []string{file}, left)
	require.NoError(t, Verify(t.Context(), file, Streams{Out: io.Discard}))
}

func TestASilentProcessIsGivenUp(t *testing.T) {
	open := func(ctx context.Context, _ register.Instance) (io.ReadCloser, error) {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	_, begun, err := source{"p1", time.Millisecond, open, nil, nil}.copy(t.Context(), io.Discard, nil)
	require.ErrorContains(t, err, "p1 has sent nothing")
	require.False(t, begun)
}

// stalled is a pipe whose writer has stopped, and a user who then presses Ctrl-C.
type stalled struct {
	interrupt func()
	over      <-chan struct{}
}

func (s stalled) Read([]byte) (int, error) {
	s.interrupt()
	<-s.over
	return 0, io.EOF
}

func TestRestoreAndTheBackupOfItsDirectory(t *testing.T) {
	t.Parallel()
	file, s := piped(t, command(t, serve(t, broadcasting(t))))
	dir := filepath.Join(t.TempDir(), "d")
	restore := func(ctx context.Context, cluster string, in io.Reader) error {
		from := environment(cluster, dir, "PAXON_API=127.0.0.1:0")
		return Restore{From: from}.Run(ctx, pipe, Streams{In: in, Out: io.Discard})
	}
	require.ErrorAs(t, restore(t.Context(), "new", bytes.NewReader(file)), new(*cli.UsageError))
	ctx, interrupt := context.WithCancel(t.Context())
	in := io.MultiReader(bytes.NewReader(file[:len(file)-1]), stalled{interrupt, t.Context().Done()})
	require.ErrorIs(t, restore(ctx, s.Name("new"), in), context.Canceled)
	require.NoDirExists(t, dir)
	require.NoError(t, restore(t.Context(), s.Name("new"), bytes.NewReader(file)))

	_, again := piped(t, &Backup{Dir: dir})
	require.Equal(t, backup.Directory, again.Source)
	next := backup.Continued(s.Name("new"), s.Next).Next()
	require.Equal(t, []any{next, s.Entries}, []any{again.Next, again.Entries})
}

func TestAStoreWithAPassword(t *testing.T) {
	t.Parallel()
	config := host.Config{
		Cluster: "shop", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
		Redis: "127.0.0.1:0", RequirePass: "secret", Log: "error", CommandTimeout: time.Minute,
		Engine:   host.DefaultEngine,
		AutoInit: true,
	}
	p, err := host.Open(config)
	require.NoError(t, err)
	defer func() { require.NoError(t, p.Close()) }()
	client := redistest.Dial(t, p.Clients().String(), redigo.DialPassword("secret"))
	require.NoError(t, client.Do("SET", "colour", "green").Err())

	b := command(t, fmt.Sprint("redis://", p.Clients()))
	require.ErrorContains(t, b.Take(t.Context(), pipe, Streams{Out: io.Discard}), "see --password-file")
	b.Password = "secret"
	file, s := piped(t, b)
	require.EqualValues(t, 1, s.Entries)
	err = (&Backup{Dir: config.Dir}).Take(t.Context(), pipe, Streams{Out: io.Discard})
	require.ErrorContains(t, err, "in use by a running process")

	var out bytes.Buffer
	from := environment(s.Name("shop"), t.TempDir(), "PAXON_REDIS=127.0.0.1:0")
	from.Environment = append(from.Environment, "PAXON_ENGINE=registers")
	streams := Streams{In: bytes.NewReader(file), Out: &out}
	require.NoError(t, Restore{From: from}.Run(t.Context(), pipe, streams))
	require.Contains(t, out.String(), "1 item of the backup "+s.ID)
}

// A second backup begins while the first is in the middle, and fails after the first has ended.
func TestOverlappingBackups(t *testing.T) {
	whole, _ := piped(t, command(t, serve(t, broadcasting(t))))
	file := filepath.Join(t.TempDir(), "night.backup")
	begun, first, second := make(chan struct{}), make(chan struct{}), make(chan error)
	failing := command(t, serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		close(begun)
		<-first
		_, _ = w.Write(whole[:100])
	})))
	slow := command(t, serve(t, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		go func() { second <- failing.Take(t.Context(), file, Streams{}) }()
		<-begun
		_, _ = w.Write(whole)
	})))
	err := slow.Take(t.Context(), file, Streams{Out: io.Discard})
	close(first)
	require.Error(t, <-second)
	require.NoError(t, err)
	require.NoError(t, Verify(t.Context(), file, Streams{Out: io.Discard}))
}

func TestALinkToStandardOutputGetsTheBackupAlone(t *testing.T) {
	t.Chdir(t.TempDir())
	out, err := os.Create("demo.backup")
	require.NoError(t, err)
	defer out.Close()
	require.NoError(t, os.Symlink(fmt.Sprint("/dev/fd/", out.Fd()), "stdout"))
	var notes bytes.Buffer
	b := command(t, serve(t, broadcasting(t)))
	require.NoError(t, b.Take(t.Context(), "stdout", Streams{Out: out, Notes: &notes}))
	require.Contains(t, notes.String(), "1 message")
	require.NoError(t, Verify(t.Context(), "demo.backup", Streams{Out: io.Discard}))
}

func TestTheNamesInABackupStayText(t *testing.T) {
	var s backup.Summary
	s.Cluster, s.Variant = "demo\x1b]0;title\a", "paxos\nholds\x1b[2J"
	var out strings.Builder
	require.NoError(t, describe(&out, s))
	require.NotRegexp(t, "[\x1b\a]|paxos\n", out.String())
	require.Contains(t, out.String(), `cluster: "demo\x1b]0;title\a-restored-`)
}

// refusing is a Durable machine without data. Its snapshots fail after so many bytes.
type refusing struct {
	words
	after int
}

func (refusing) Open() ([]byte, error) { return nil, nil }
func (refusing) Sync() error           { return nil }

func (refusing) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(nil)
	}
	b.Mark()
}

func (m refusing) Snapshot() (machine.Image, error) {
	return func(w io.Writer) error {
		_, err := w.Write(make([]byte, m.after))
		return cmp.Or(err, errors.New("the field Jobs does not fit"))
	}, nil
}

// A Durable machine has no trial snapshots, so only the backup can find the failure.
func TestARefusedSnapshotIsNamed(t *testing.T) {
	t.Parallel()
	for _, after := range []int{0, 3 << 20} {
		config := node.Config{
			Cluster: "jobs", Process: 1, Peers: map[process.ID]string{1: "127.0.0.1:0"}, Dir: t.TempDir(),
			Log:      "error",
			AutoInit: true,
		}
		config.Storage.SegmentBytes = 1 << 18
		r, err := machine.Open(machine.Config{Node: config}, refusing{after: after})
		require.NoError(t, err)
		b := command(t, serve(t, api.NewReplica(r)))
		err = b.Take(t.Context(), pipe, Streams{Out: io.Discard, Notes: io.Discard})
		require.NoError(t, r.Close())
		require.ErrorContains(t, err, "the field Jobs does not fit", after)
		require.NotContains(t, err.Error(), "whether the process runs")
	}
}

package released_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/origin"
	"paxon/kv"
	"paxon/kv/commuting"
	"paxon/machine"
	"paxon/machine/image"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/released"
	"paxon/process"
	"paxon/register"
	"paxon/seasons/generalized"
)

// The script write compiles this file in a clone of a release, so it uses only released names.

// note is what a command was applied with.
type note struct {
	Times   int
	Time    time.Time
	Version uint32
	Term    uint64
}

// diary is a machine that has a note for each command.
type diary map[string]note

func (d diary) Apply(c machine.Command) []byte {
	d[string(c.Bytes)] = note{d[string(c.Bytes)].Times + 1, c.Time, c.Version, c.Term}
	return fmt.Append(nil, d[string(c.Bytes)].Times)
}

func (d diary) Snapshot() (machine.Image, error) { return machine.MapImage(d), nil }
func (d diary) Restore(r io.Reader) error        { return machine.RestoreMap(d, r) }
func (d diary) notes() diary                     { return d }

// kept is a diary that is Durable. Its file has the notes and the mark.
type kept struct {
	Notes diary
	Mark  []byte
	path  string
}

func (k *kept) Apply(machine.Command) []byte     { panic("expected ApplyAll") }
func (k *kept) Snapshot() (machine.Image, error) { return k.Notes.Snapshot() }
func (k *kept) Restore(r io.Reader) error        { return k.Notes.Restore(r) }
func (k *kept) Sync() error                      { return nil }
func (k *kept) notes() diary                     { return k.Notes }

func (k *kept) Open() ([]byte, error) {
	text, err := os.ReadFile(k.path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	err = errors.Join(err, json.Unmarshal(text, k))
	return k.Mark, err
}

func (k *kept) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(k.Notes.Apply(b.Command()))
	}
	k.Mark = b.Mark()
	text, err := json.Marshal(k)
	if err := errors.Join(err, os.WriteFile(k.path, text, 0o600)); err != nil {
		panic(err)
	}
}

// noting is either machine.
type noting interface {
	machine.Machine
	notes() diary
}

func kindsOfMachine() []string { return []string{"plain", "durable"} }

// replicate starts the process of config.Node, whose directory is in dir. The base of dir is its kind.
func replicate(t *testing.T, config machine.Config, dir string) *machine.Replica[noting] {
	t.Helper()
	var m noting = diary{}
	if filepath.Base(dir) == "durable" {
		m = &kept{Notes: diary{}, path: config.Node.Dir + ".json"}
	}
	r, err := machine.Open(config, m)
	require.NoError(t, err)
	t.Cleanup(func() { _ = r.Close() })
	return r
}

// replicas starts p1 to p3 of a machine.
func replicas(t *testing.T, config machine.Config, dir string) (all []*machine.Replica[noting]) {
	t.Helper()
	config.FirstVersion, config.Node = 1, node.Config{Cluster: "released", Peers: peers(t), Logger: quiet()}
	for id := process.ID(1); id <= processes; id++ {
		config.Node.Process, config.Node.Dir = id, filepath.Join(dir, id.String())
		all = append(all, replicate(t, config, dir))
	}
	return all
}

// inTerm applies a command in a new term, and returns the number of that.
func inTerm(ctx context.Context, t *testing.T, r *machine.Replica[noting], command string) (number uint64) {
	t.Helper()
	require.NoError(t, r.Lead(ctx, func(ctx context.Context, term *machine.Term) error {
		number = term.Number()
		_, err := term.Do(ctx, []byte(command))
		return err
	}))
	return number
}

func notesOf(ctx context.Context, t *testing.T, r *machine.Replica[noting]) (notes diary) {
	t.Helper()
	require.NoError(t, r.Read(ctx, func(m noting) { notes = maps.Clone(m.notes()) }))
	return notes
}

// noon is the first time of the writer's clock. Its second start has a clock that is an hour later.
func noon() time.Time { return time.Date(2026, time.January, 1, 12, 0, 0, 7, time.UTC) }

// The snapshots, marks, backups and histories of machines have their notes, session, version, time and term.
// A snapshot has the first two notes, and the history behind it has entries of all kinds.
func TestMachines(t *testing.T) {
	later := noon().Add(time.Hour)
	expected := diary{
		"session": {1, noon(), 1, 0}, "first term": {1, noon(), 1, 1},
		"second term": {1, later, 2, 2}, "last": {1, later, 2, 0},
	}
	archive := released.Unpack(t, "machines")
	for _, kind := range kindsOfMachine() {
		t.Run(kind, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), patience)
			defer cancel()
			dir := filepath.Join(archive, kind)
			file := func(name string) []byte {
				content, err := os.ReadFile(filepath.Join(dir, name))
				require.NoError(t, err)
				return content
			}
			config, into := machine.Config{FirstVersion: 1, Version: 2}, filepath.Join(t.TempDir(), kind)
			config.NoClock = true // The commands then show the stored time.
			config.Node = node.Config{
				Cluster: "again", Process: 1, Dir: filepath.Join(into, "p1"), Logger: quiet(),
				Peers: map[process.ID]string{1: "127.0.0.1:0"},
			}
			require.NoError(t, machine.Begin(config, bytes.NewReader(file("backup"))))
			restored := []*machine.Replica[noting]{replicate(t, config, into)}

			continued := replicas(t, config, dir)
			for i, all := range [][]*machine.Replica[noting]{continued, restored} {
				for _, r := range all {
					require.Equal(t, expected, notesOf(ctx, t, r))
				}
				term := inTerm(ctx, t, all[0], "third term")
				require.True(t, i == 0 && term == 3 || i == 1 && term > 1<<50, "term %d", term)
				require.Equal(t, note{1, later, 2, term}, notesOf(ctx, t, all[0])["third term"])
			}
			session, err := continued[2].Resume(file("ticket"))
			require.NoError(t, err)
			for _, times := range []string{"1", "2"} { // The first is a retry.
				result, err := session.Do(ctx, []byte("session"))
				require.NoError(t, err)
				require.Equal(t, times, string(result.Value))
			}
			for _, r := range continued {
				status, err := r.Status(ctx)
				require.NoError(t, err)
				require.Zero(t, status.Fetched, "each replica has opened its own state")
			}
		})
	}
}

// agenda is a machine whose snapshot is a StructImage. It has a time with a zone, and an unused field.
type agenda struct {
	Entries map[string]appointment
	Last    string
}

type appointment struct {
	Number int
	At     time.Time
	Remark string `msgpack:",omitempty"`
}

func twoInTheEast() time.Time { return noon().In(time.FixedZone("", 2*60*60)) }

func (a *agenda) Apply(c machine.Command) []byte {
	a.Last = string(c.Bytes)
	a.Entries[a.Last] = appointment{Number: len(a.Entries) + 1, At: twoInTheEast()}
	return nil
}

func (a *agenda) Snapshot() (machine.Image, error) { return machine.StructImage(a), nil }
func (a *agenda) Restore(r io.Reader) error        { return machine.RestoreStruct(a, r) }

func openAgenda(t *testing.T, config node.Config) *machine.Replica[*agenda] {
	t.Helper()
	r, err := machine.Open(machine.Config{Node: config}, &agenda{Entries: map[string]appointment{}})
	require.NoError(t, err)
	t.Cleanup(func() { _ = r.Close() })
	return r
}

// agendas starts p1 to p3 of an agenda, with shared disks in dir.
func agendas(t *testing.T, dir string) (all []*machine.Replica[*agenda]) {
	t.Helper()
	config := node.Config{
		Cluster: "released", Peers: peers(t), Logger: quiet(), Variant: "summer", Disks: disks(dir),
	}
	for id := process.ID(1); id <= processes; id++ {
		config.Process, config.Dir = id, filepath.Join(dir, id.String())
		all = append(all, openAgenda(t, config))
	}
	return all
}

// The snapshots of a struct have its first two entries, and the history has the third. The backup has all.
func TestStructs(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	dir := released.Unpack(t, "structs")
	backup, err := os.ReadFile(filepath.Join(dir, "backup"))
	require.NoError(t, err)
	alone := node.Config{
		Cluster: "again", Process: 1, Dir: t.TempDir(), Logger: quiet(),
		Peers: map[process.ID]string{1: "127.0.0.1:0"},
	}
	require.NoError(t, machine.Begin(machine.Config{Node: alone}, bytes.NewReader(backup)))

	at := twoInTheEast()
	expected := agenda{Last: "c", Entries: map[string]appointment{
		"a": {Number: 1, At: at}, "b": {Number: 2, At: at}, "c": {Number: 3, At: at},
	}}
	for _, r := range append(agendas(t, dir), openAgenda(t, alone)) {
		var found agenda
		require.NoError(t, r.Read(ctx, func(a *agenda) { found = agenda{maps.Clone(a.Entries), a.Last} }))
		require.Equal(t, expected, found)
		status, err := r.Status(ctx)
		require.NoError(t, err)
		require.Greater(t, int(status.First), 1, "the history alone does not give this state")
		require.Zero(t, status.Fetched, "each replica has opened its own snapshot")
	}
}

// restoredConfig is the configuration of a process that continues a backup of the archive machines.
func restoredConfig(dir string, id process.ID, addresses map[process.ID]string) machine.Config {
	return machine.Config{FirstVersion: 1, Version: 2, Node: node.Config{
		Cluster: restoredName, Process: id, Dir: filepath.Join(dir, id.String()),
		Peers: addresses, Logger: quiet(),
	}}
}

// restoredOnDisks is restoredConfig with shared disks in dir.
func restoredOnDisks(dir string, id process.ID, addresses map[process.ID]string) machine.Config {
	config := restoredConfig(dir, id, addresses)
	config.Node.Variant, config.Node.Disks = "summer", disks(dir)
	return config
}

// beginOn gives a founder the backup of one kind of machine, from the archive machines. It leaves the
// directory as the releases did: without a floor, and under restoredName, although that has the ID of another
// backup.
func beginOn(t *testing.T, config machine.Config, kind string) {
	t.Helper()
	backup, err := os.ReadFile(filepath.Join(released.Unpack(t, "machines"), kind, "backup"))
	require.NoError(t, err)
	folder := filepath.Join(config.Node.Dir, "machine")
	require.NoError(t, os.MkdirAll(folder, 0o700))
	images, err := image.Open(vfs.Default, folder, image.Options{Cluster: config.Node.Cluster})
	require.NoError(t, err)
	defer images.Close()
	store := func(_ string, next register.Instance, encoded []byte, body io.Reader) error {
		head, err := state.DecodeHead(encoded)
		require.NoError(t, err)
		encoded = head.Founding(next, config.FirstVersion).Encode()
		_, err = images.WriteImage(next, encoded, func(w io.Writer) error {
			_, err := io.Copy(w, body)
			return err
		})
		return err
	}
	base, err := image.Read(bytes.NewReader(backup), store)
	require.NoError(t, err)
	require.NoError(t, origin.Of(base.Next, base.Sum).Write(vfs.Default, config.Node.Dir))
}

// engines starts p1 to p3 of the engine generalized.
func engines(t *testing.T, dir string, retainBytes int64) (all []*commuting.Engine) {
	t.Helper()
	config := node.Config{Cluster: "released", Peers: peers(t), Logger: quiet(), RetainBytes: retainBytes}
	config.Limits.CheckpointBatches = 8 // The history is truncated only below a checkpoint.
	for id := process.ID(1); id <= processes; id++ {
		config.Process, config.Dir = id, filepath.Join(dir, id.String())
		e, err := commuting.Open(config, generalized.TwoRoundTrips)
		require.NoError(t, err)
		t.Cleanup(func() { _ = e.Close() })
		all = append(all, e)
	}
	return all
}

// put stores a value. An empty one deletes the key.
func put(ctx context.Context, t *testing.T, e *commuting.Engine, key, value string) kv.Item {
	t.Helper()
	item, _, err := e.Change(ctx, key, func(kv.Item) (kv.Item, any) {
		return kv.Item{Exists: value != "", Value: []byte(value)}, nil
	})
	require.NoError(t, err)
	return item
}

// Only the snapshots of the engine generalized have its first keys, and the version of the deleted one.
func TestCommuting(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	all := engines(t, released.Unpack(t, "commuting"), 0)
	for _, e := range all {
		for i := range 20 {
			item, err := e.Read(ctx, fmt.Sprint("key ", i))
			require.NoError(t, err)
			require.Equal(t, kv.Item{Exists: true, Version: 1, Value: fmt.Append(nil, "value ", i)}, item)
		}
		status, err := e.Status(ctx)
		require.NoError(t, err)
		require.Greater(t, int(status.First), 1)
		require.Zero(t, status.Fetched, "each process has opened its own snapshot")
	}
	require.EqualValues(t, 3, put(ctx, t, all[0], "gone", "back").Version)
}

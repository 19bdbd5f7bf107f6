//go:build long

package machine_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/sirupsen/logrus"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/internal/harness/sweep"
	"paxon/internal/wait"
	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// filed is a Durable counter, whose database is one file.
type filed struct {
	*counter
	fs vfs.FS
}

const database = "db"

type filedState struct {
	Counts map[string]int
	Mark   []byte
}

func (m filed) Open() ([]byte, error) {
	s := filedState{Counts: m.counts}
	text, found := copyAt(m.fs, database)["/state"]
	if !found {
		return nil, nil
	}
	err := json.Unmarshal([]byte(text), &s)
	return s.Mark, err
}

func (m filed) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(m.Apply(b.Command()))
	}
	text, err := json.Marshal(filedState{m.counts, b.Mark()})
	check(cmp.Or(err, durable.MakeDir(m.fs, database), durable.Replace(m.fs, database+"/state", text)))
}

func (filed) Sync() error { return nil }

func check(err error) {
	if err != nil {
		panic(err)
	}
}

// copied is the content of each file below a path. A folder has an empty entry whose name ends in a slash.
type copied map[string]string

func copyAt(fs vfs.FS, root string) copied {
	info, err := fs.Stat(root)
	if errors.Is(err, os.ErrNotExist) {
		return nil
	}
	if check(err); !info.IsDir() {
		f, err := fs.Open(root)
		check(err)
		text, err := io.ReadAll(f)
		check(cmp.Or(err, f.Close()))
		return copied{"": string(text)}
	}
	names, err := fs.List(root)
	check(err)
	all := copied{"/": ""}
	for _, name := range names {
		for below, text := range copyAt(fs, root+"/"+name) {
			all["/"+name+below] = text
		}
	}
	return all
}

// plant replaces what is at a path.
func (t copied) plant(fs vfs.FS, root string) {
	check(fs.RemoveAll(root))
	for name, text := range t {
		if check(durable.MakeDir(fs, path.Dir(root+name))); !strings.HasSuffix(name, "/") {
			check(durable.Replace(fs, root+name, []byte(text)))
		}
	}
}

// files leaves out the folders, and the locks of shared disks.
func (t copied) files() copied {
	files := copied{}
	maps.Copy(files, t)
	maps.DeleteFunc(files, func(name, _ string) bool {
		return strings.HasSuffix(name, "/") || path.Base(name) == "lock"
	})
	return files
}

// kept is a thing that a process keeps.
type kept struct {
	name    string
	durable bool
	variant string
	// path is that of the thing, where P stands for the directory of the process.
	path string
	// lacks, older and foreign are what a start says about such a thing. Older is empty if it cannot tell.
	lacks, older, foreign string
	// fetched says that peers make up for it. Rebuilt says that the process does so itself.
	fetched, rebuilt bool
}

func keptThings() []kept {
	const noImage = "has no state from instance"
	return []kept{
		{
			name: "database", durable: true, path: database, fetched: true, lacks: "the database is empty",
			older: "older than the stored head", foreign: "the database of the Durable machine belongs to p",
		},
		{
			name: "heads", durable: true, path: "P/machine", fetched: true,
			lacks: "has no head for the database", older: "too old for the database",
			foreign: "machine belongs to p",
		},
		{
			name: "images", path: "P/machine", fetched: true, lacks: noImage, older: noImage,
			foreign: "machine belongs to p",
		},
		{name: "history", path: "P/history", rebuilt: true, foreign: "history belongs to process p"},
		{
			name: "log", path: "P/log", lacks: "is missing", older: "by the file newest",
			foreign: "log belongs to process p",
		},
		{name: "disks", variant: "summer", lacks: "disk.json", foreign: "belongs to"},
	}
}

// estate is a cluster whose files a test takes away.
type estate struct {
	*nodetest.Cluster
	kept
	t       *testing.T
	name    string // Of the cluster.
	at      map[process.ID]*machine.Replica[machine.Machine]
	disks   string
	written int

	mu   sync.Mutex
	said bytes.Buffer
}

func (e *estate) Write(line []byte) (int, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.said.Write(line)
}

func (e *estate) open(c node.Config) (*node.Node, error) {
	var m machine.Machine = newCounter()
	if e.durable {
		m = filed{newCounter(), c.Storage.FS}
	}
	log := logrus.New()
	log.SetOutput(e)
	if c.Logger, c.Cluster = log, cmp.Or(e.name, c.Cluster); len(c.Disks) > 0 {
		e.disks = path.Dir(c.Disks[0])
	}
	r, err := machine.Open(machine.Config{Node: c}, m)
	if err != nil {
		return nil, err
	}
	e.at[c.Process] = r
	return r.Node(), nil
}

func runEstate(t *testing.T, k kept, name string, processes int, test func(e *estate)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		e := &estate{kept: k, t: t, name: name, at: map[process.ID]*machine.Replica[machine.Machine]{}}
		e.Cluster = nodetest.New(t, nodetest.Config{Processes: processes, Variant: k.variant, Open: e.open})
		test(e)
	})
}

// place is where a process has the thing.
func (e *estate) place(id process.ID) (vfs.FS, string) {
	if e.path == "" {
		return vfs.Default, e.disks
	}
	return e.Files(id), strings.Replace(e.path, "P", id.String(), 1)
}

// fill writes some commands, stops all processes, and returns their things.
func (e *estate) fill(commands int, truncate bool) map[process.ID]copied {
	e.t.Helper()
	for range commands {
		_, err := e.at[1].Do(e.t.Context(), []byte("a"))
		require.NoError(e.t, err)
	}
	e.written += commands
	e.whole()
	for _, id := range e.Running() {
		if truncate {
			_, err := e.at[id].Truncate(e.t.Context())
			require.NoError(e.t, err)
		}
	}
	require.NoError(e.t, wait.For(e.t.Context(), time.Second))
	e.Stop()
	things := map[process.ID]copied{}
	for _, id := range e.Processes() {
		things[id] = copyAt(e.place(id))
	}
	return things
}

// whole expects all commands at each process.
func (e *estate) whole() {
	e.t.Helper()
	for _, id := range e.Processes() {
		e.Eventually(func() (err error) {
			s, err := e.at[id].Status(e.t.Context())
			if err == nil && s.Applied < s.First {
				err = fmt.Errorf("%v has no state: %+v", id, s)
			}
			return err
		})
		var count int
		require.NoError(e.t, e.at[id].Read(e.t.Context(), func(m machine.Machine) {
			if f, ok := m.(filed); ok {
				m = f.counter
			}
			count = m.(*counter).counts["a"]
		}))
		require.Equal(e.t, e.written, count, id)
	}
}

// state is the files that a start without its state must leave alone.
func (e *estate) state() (all []copied) {
	for _, id := range e.Processes() {
		fs := e.Files(id)
		all = append(all, copyAt(fs, database).files(), copyAt(fs, id.String()+"/machine").files())
		if !e.rebuilt {
			all = append(all, copyAt(e.place(id)).files())
		}
	}
	return all
}

// startInVain starts all processes twice on wrong things, and then on the right ones.
func (e *estate) startInVain(wrong, right map[process.ID]copied, says string) {
	e.t.Helper()
	for id, thing := range wrong {
		thing.plant(e.place(id))
	}
	before := e.state()
	for range 2 {
		for _, id := range e.Processes() {
			_, _ = fmt.Fprintln(e, e.TryStart(id)) // The writer cannot fail.
		}
		require.NoError(e.t, wait.For(e.t.Context(), 3*time.Second))
		e.Stop()
	}
	require.Contains(e.t, e.said.String(), says)
	if says != "" {
		require.Equal(e.t, before, e.state())
	}
	for id, thing := range right {
		thing.plant(e.place(id))
	}
	e.Start()
	e.whole()
}

// losses are the ways in which a process finds less than it has left.
func losses() map[string]func(older copied) copied {
	return map[string]func(copied) copied{
		"missing": func(copied) copied { return nil },
		"empty":   func(copied) copied { return copied{"/": ""} },
		"older":   func(older copied) copied { return older },
	}
}

// In CI, one process truncates its history, and three do not.
func TestAStartThatFindsLessLosesNothing(t *testing.T) {
	for _, k := range keptThings() {
		for loss, instead := range losses() {
			says := map[bool]string{false: k.lacks, true: k.older}[loss == "older"]
			if says == "" && !k.rebuilt {
				continue // Older copies of all shared disks have forgotten promises.
			}
			for turn, processes := range []int{1, 3} {
				for i, truncate := range []bool{true, false} {
					if !sweep.Takes(i+turn, 2) {
						continue
					}
					name := fmt.Sprintf("%s/%s/%d/truncated=%t", k.name, loss, processes, truncate)
					t.Run(name, func(t *testing.T) {
						runEstate(t, k, "", processes, func(e *estate) { e.lose(instead, truncate, says) })
					})
				}
			}
		}
	}
}

func (e *estate) lose(instead func(older copied) copied, truncate bool, says string) {
	e.t.Helper()
	wrong := e.fill(3, truncate)
	for range 2 { // Each start stores a head.
		e.Start()
		e.fill(3, truncate)
	}
	e.Start()
	right := e.fill(3, truncate)
	for id, older := range wrong {
		wrong[id] = instead(older)
	}
	if !truncate && e.fetched && !e.durable {
		says = "" // The history has all that the machine needs.
	}
	e.startInVain(wrong, right, says)
}

func TestPeersMakeUpForWhatAStartMisses(t *testing.T) {
	for _, k := range keptThings() {
		for loss, instead := range losses() {
			if !k.fetched {
				continue
			}
			t.Run(k.name+"/"+loss, func(t *testing.T) {
				runEstate(t, k, "", 3, func(e *estate) {
					older := e.fill(3, true)
					e.Start()
					right := e.fill(3, true)
					for _, thing := range []copied{instead(older[3]), right[3], right[2]} {
						thing.plant(e.place(3))
						e.Start()
						e.fill(1, true)
					}
				})
			})
		}
	}
}

func TestTheStateOfAnotherClusterIsRefused(t *testing.T) {
	for _, k := range keptThings() {
		for _, other := range []string{"test", "staging"} {
			if k.path == "" && other != "test" {
				continue // Package nodetest formats the disks for its own name.
			}
			for _, processes := range []int{1, 3} {
				t.Run(fmt.Sprintf("%s/%s/%d", k.name, other, processes), func(t *testing.T) {
					var foreign map[process.ID]copied
					runEstate(t, k, other, processes, func(e *estate) { foreign = e.fill(9, true) })
					runEstate(t, k, "", processes, func(e *estate) {
						e.startInVain(foreign, e.fill(3, true), k.foreign)
					})
				})
			}
		}
	}
}

func TestAClusterOnABackupRefusesTheOldDatabase(t *testing.T) {
	var backup bytes.Buffer
	runEstate(t, keptThings()[0], "", 1, func(e *estate) {
		e.fill(3, false)
		e.Start()
		_, err := e.at[1].Backup(e.t.Context(), &backup)
		require.NoError(e.t, err)
		old := e.fill(0, false)[1]
		fs := e.Files(1)
		require.NoError(e.t, fs.RemoveAll("p1"))
		c := node.Config{Cluster: "second", Process: 1, Dir: "p1", Peers: map[process.ID]string{1: "p1:1"}}
		c.Storage.FS, e.name = fs, c.Cluster
		require.NoError(e.t, machine.Begin(machine.Config{Node: c}, &backup))
		e.startInVain(nil, map[process.ID]copied{1: nil}, `belongs to p1 of the cluster "test"`)
		require.NotEqual(e.t, old, e.fill(1, true)[1])
	})
}

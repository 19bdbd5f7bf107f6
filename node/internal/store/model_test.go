//go:build long || hunt

package store

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"sync"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/stretchr/testify/require"

	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
)

// plainMap is what the space of the registers must behave like.
type plainMap = map[uint64]process.Record

// mapModel runs random steps on a real store and on a plain map. It cuts the power before each write.
type mapModel struct {
	rng   *rand.Rand
	plant func(WAL) WAL
	floor uint64                      // Keys below it were forgotten, and may come back.
	ever  map[uint64][]process.Record // All that was put.

	mu      sync.Mutex // The storage also writes in the background.
	tearing *rand.Rand
	states  []plainMap // The last durable state, and the state after each later step.
	cuts    []powerCut
}

// powerCut is the disk after a power cut, and the states that it may have.
type powerCut struct {
	fs      *vfs.MemFS
	allowed []plainMap
	floor   uint64
}

// compareWithMap returns the first difference between the store and the map. Each life of the process begins
// on the disk of a late power cut in the life before. The seed fixes the steps, but not what each cut
// tears: that also depends on the writes in the background.
func compareWithMap(t *testing.T, seed uint64, lives int, plant func(WAL) WAL) error {
	t.Helper()
	m := &mapModel{
		rng: rand.New(rand.NewPCG(seed, 1)), tearing: rand.New(rand.NewPCG(seed, 2)),
		plant: plant, ever: map[uint64][]process.Record{}, states: []plainMap{{}},
	}
	fs := vfs.NewCrashableMem()
	for range lives {
		m.live(t, fs)
		for i, cut := range m.cuts {
			if err := m.check(t, cut); err != nil {
				return fmt.Errorf("seed %d, power cut %d: %w", seed, i, err)
			}
		}
		late := m.cuts[len(m.cuts)-1-m.rng.IntN(20)]
		fs = late.fs
		m.states = late.allowed
	}
	return nil
}

// live runs the process from a start to its end, and collects the power cuts.
func (m *mapModel) live(t *testing.T, fs *vfs.MemFS) {
	t.Helper()
	m.cuts = nil
	s := openRealStore(t, errorfs.Wrap(fs, errorfs.InjectorFunc(func(op errorfs.Op) error {
		if op.Kind.ReadOrWrite() == errorfs.OpIsWrite {
			m.cut(fs)
		}
		return nil
	})))
	s.log = m.plant(s.log)
	state := s.found
	m.durable(state)
	for range 12 {
		for range 1 + m.rng.IntN(3) {
			state = m.step(s, state)
		}
		// The filler leaves few live records in a segment. So the log copies them, and drops the file.
		s.Put(1, 0, register.Copy{Value: make(register.Value, m.rng.IntN(realSegment))}, nil)
		forced, err := s.storage.ForceNow()
		require.NoError(t, err)
		require.True(t, forced)
		m.durable(state)
	}
	require.NoError(t, s.storage.Close())
}

// step puts or forgets at random, and returns the next state. Rounds rise and fall.
func (m *mapModel) step(s realStore, before plainMap) plainMap {
	m.mu.Lock()
	defer m.mu.Unlock()
	state := maps.Clone(before)
	m.states = append(m.states, state)
	if m.rng.IntN(20) == 0 {
		m.floor++
		s.Forget(storage.BatchSpace, m.floor)
		maps.DeleteFunc(state, func(key uint64, _ process.Record) bool { return key < m.floor })
		return state
	}
	lowest := max(m.floor, 1) - 1 // A forgotten key is put again too.
	key := lowest + m.rng.Uint64N(10)
	c := longCopy(m.rng.Uint64N(1000), byte(m.rng.IntN(2)))
	c.Written.Number = m.rng.Uint64N(1000)
	c.Permitted = m.rng.IntN(2) == 0
	if old, has := state[key].(register.Copy); has && m.rng.IntN(3) > 0 {
		c.Value = slices.Clone(old.Value)
	} else if m.rng.IntN(2) == 0 {
		c.Value = c.Value[:1]
	}
	s.Put(storage.BatchSpace, key, c, nil)
	state[key] = c
	m.ever[key] = append(m.ever[key], c)
	return state
}

func (m *mapModel) durable(state plainMap) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.states = []plainMap{state}
}

func (m *mapModel) cut(fs *vfs.MemFS) {
	m.mu.Lock()
	defer m.mu.Unlock()
	torn := fs.CrashClone(vfs.CrashCloneCfg{UnsyncedDataPercent: m.tearing.IntN(101), RNG: m.tearing})
	m.cuts = append(m.cuts, powerCut{torn, slices.Clone(m.states), m.floor})
}

// check starts a process on a copy of the disk.
func (m *mapModel) check(t *testing.T, cut powerCut) error {
	t.Helper()
	s := openRealStore(t, cut.fs.CrashClone(vfs.CrashCloneCfg{}))
	require.NoError(t, s.storage.Close())
	for key, r := range s.found {
		same := func(put process.Record) bool { return reflect.DeepEqual(put, r) }
		if !slices.ContainsFunc(m.ever[key], same) {
			return fmt.Errorf("key %d has %v, which was never put", key, r)
		}
	}
	for _, state := range cut.allowed {
		found := maps.Clone(s.found)
		cameBack := func(key uint64, _ process.Record) bool { return key < cut.floor && state[key] == nil }
		maps.DeleteFunc(found, cameBack)
		if reflect.DeepEqual(state, found) {
			return nil
		}
	}
	return fmt.Errorf("a put is lost: found %v, expected one of %v", s.found, cut.allowed)
}

func unplanted(log WAL) WAL { return log }

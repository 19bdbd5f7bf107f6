package tables

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench/internal/keys"
)

// shelfTime is how long a shelf takes, in virtual time.
const shelfTime = 100 * time.Microsecond

// shelf has records in memory. Spoil may change what a read returns.
type shelf struct {
	mu      sync.Mutex
	records map[string][][]byte // All values of a key.
	writes  int
	spoil   func(all [][]byte) []byte
}

func (s *shelf) Read(_ context.Context, key string) ([]byte, error) {
	<-time.After(shelfTime)
	s.mu.Lock()
	defer s.mu.Unlock()
	all := s.records[key]
	if len(all) == 0 {
		return nil, nil
	}
	if s.spoil != nil {
		return s.spoil(all), nil
	}
	return all[len(all)-1], nil
}

func (s *shelf) Write(_ context.Context, key string, value []byte) error {
	<-time.After(shelfTime)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.records[key] = append(s.records[key], slices.Clone(value))
	s.writes++
	return nil
}

func drive(t *testing.T, workload string, spoil func([][]byte) []byte) (s *shelf, err error) {
	t.Helper()
	const keys, size = 10, 100
	s = &shelf{records: map[string][][]byte{}, spoil: spoil}
	for k := range uint64(keys) {
		s.records[KeyOf(k)] = [][]byte{make([]byte, size)}
	}
	synctest.Test(t, func(t *testing.T) {
		var speed Speed
		speed, err = Drive(t.Context(), Load{
			Workload: workload, Distribution: workloadOf(workload).distribution, Keys: keys, Size: size,
			Duration: 100 * time.Millisecond,
		}, []Records{s, s, s})
		if err == nil && workload != "f" { // Its operations differ in length.
			assert.InEpsilon(t, 3/shelfTime.Seconds(), speed.PerSecond, 0.01)
		}
	})
	return s, err
}

// TestDrive runs each workload on a correct store.
func TestDrive(t *testing.T) {
	for _, name := range Workloads() {
		s, err := drive(t, name, nil)
		require.NoError(t, err, name)
		assert.Equal(t, name == "c", s.writes == 0, name)
		assert.Equal(t, name == "d", len(s.records) > 10, name)
	}
}

// stalling answers its first read after a millisecond, and each later one after a second.
type stalling struct {
	Records
	reads int
}

func (s *stalling) Read(context.Context, string) ([]byte, error) {
	s.reads++
	if s.reads == 1 {
		<-time.After(time.Millisecond)
	} else {
		<-time.After(time.Second)
	}
	return make([]byte, stampSize), nil
}

// TestDriveStalls counts the latency of the operation in flight at the end, in virtual time.
func TestDriveStalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		speed, err := Drive(t.Context(), Load{
			Workload: "c", Distribution: workloadOf("c").distribution, Keys: 10, Size: stampSize,
			Duration: 100 * time.Millisecond,
		}, []Records{&stalling{}})
		require.NoError(t, err)
		assert.InEpsilon(t, 10, speed.PerSecond, 1e-9)
		assert.InEpsilon(t, 1000, speed.P99, 0.01)
	})
}

// TestDriveStale finds the stores that answer old values, those of other records, or none.
func TestDriveStale(t *testing.T) {
	for want, spoil := range map[string]func([][]byte) []byte{
		"overwritten before": func(all [][]byte) []byte { return all[0] },
		"0 bytes":            func([][]byte) []byte { return nil },
		"never written": func(all [][]byte) []byte {
			b := slices.Clone(all[len(all)-1])
			b[8]++
			return b
		},
		"the value of": func(all [][]byte) []byte {
			b := slices.Clone(all[len(all)-1])
			b[23]++
			return b
		},
	} {
		_, err := drive(t, "a", spoil)
		var stale *staleError
		require.ErrorAs(t, err, &stale, want)
		require.ErrorContains(t, err, want)
	}
}

// TestCheckRecord has reads of a write at 10 to 20 and of another one.
func TestCheckRecord(t *testing.T) {
	first := event{write: true, number: 1, begun: 10, ended: 20}
	for _, c := range []struct {
		second, read event
		want         string
	}{
		{event{begun: 30, ended: 40}, event{known: true, number: 1, begun: 35, ended: 50}, ""},
		{event{begun: 15, ended: 40}, event{known: true, number: 1, begun: 45, ended: 50}, ""},
		{event{begun: 30, ended: 40}, event{known: true, number: 1, begun: 45, ended: 50}, "overwritten"},
		{event{begun: 30, ended: 40}, event{known: true, number: 2, begun: 21, ended: 25}, "written later"},
		{event{begun: 30, ended: 40}, event{begun: 15, ended: 25}, ""},
		{event{begun: 30, ended: 40}, event{begun: 25, ended: 26}, "overwritten"},
	} {
		c.second.write, c.second.number = true, 2
		got := checkRecord([]event{c.second, first, c.read})
		assert.Contains(t, got, c.want)
		assert.Equal(t, c.want == "", got == "", got)
	}
}

// TestZipf compares frequencies with those of the distribution.
func TestZipf(t *testing.T) {
	const items, draws = 1000, 200_000
	var z keys.Zipf
	z.Grow(items)
	var found [items]int
	random := rand.New(rand.NewPCG(1, 1))
	for range draws {
		found[z.Rank(random.Float64())]++
	}
	weight := func(ranks int) (sum float64) {
		for rank := range ranks {
			sum += 1 / math.Pow(float64(rank+1), 0.99)
		}
		return sum
	}
	for _, rank := range []int{0, 1} {
		assert.InEpsilon(t, draws*(weight(rank+1)-weight(rank))/weight(items), found[rank], 0.05, rank)
	}
	top := 0
	for _, n := range found[:100] {
		top += n
	}
	assert.InEpsilon(t, draws*weight(100)/weight(items), top, 0.05)
}

// TestChoose shows which records the distributions prefer.
func TestChoose(t *testing.T) {
	const records, draws = 100, 100_000
	random := rand.New(rand.NewPCG(1, 1))
	for _, distribution := range Distributions() {
		c := keys.NewChooser(distribution, records)
		var found [records + 1]int
		for range draws {
			found[c.Next(random.Float64(), records+1)]++
		}
		most := slices.Max(found[:])
		switch distribution {
		case Uniform:
			assert.Less(t, most, 2*draws/records)
		case Latest:
			assert.Equal(t, most, found[records])
			assert.Greater(t, most, 10*draws/records)
		case Zipfian:
			assert.Greater(t, most, 3*draws/records)
			assert.Zero(t, found[records], "only records from the beginning")
		}
	}
}

func TestCheckWorkloads(t *testing.T) {
	good := Config{Workloads: []string{"a", "f"}, Distribution: Latest, Size: stampSize}
	require.NoError(t, good.checkWorkloads())
	for want, change := range map[string]func(c *Config){
		`workload "g": expected some of a, b, c`: func(c *Config) { c.Workloads = []string{"g"} },
		"workload e: expected a, b, c, d, f; e":  func(c *Config) { c.Workloads = []string{"e"} },
		`distribution "x": expected zipfian`:     func(c *Config) { c.Distribution = "x" },
		"distribution latest: expected a":        func(c *Config) { c.Workloads = nil },
		"size 23: expected 24 bytes or more":     func(c *Config) { c.Size = 23 },
	} {
		c := good
		change(&c)
		require.ErrorContains(t, c.checkWorkloads(), want)
	}
}

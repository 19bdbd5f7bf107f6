//go:build unix

package imaging_test

import (
	"bufio"
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"runtime"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine/internal/imaging"
)

// directory is the state of a service registry.
type directory struct {
	Services map[string]map[string]endpoint
	Leases   map[uint64]*grant
	Changed  map[string]uint64
	Revision uint64
}

type endpoint struct {
	Address        string
	Tags           []string
	Weight         *int
	Lease, Version uint64
}

type grant struct {
	TTL  time.Duration
	End  time.Time
	Keys map[string]bool
}

// newDirectory has ten endpoints for each service, and a lease for each endpoint.
func newDirectory(endpoints int) *directory {
	d := &directory{map[string]map[string]endpoint{}, map[uint64]*grant{}, map[string]uint64{}, 0}
	for i := range endpoints {
		service, name := fmt.Sprint("service-", i/10), fmt.Sprint("instance-", i)
		if d.Services[service] == nil {
			d.Services[service] = map[string]endpoint{}
		}
		d.Revision++
		address := fmt.Sprintf("10.0.%d.%d:8080", i/256%256, i%256)
		tags := []string{"v1", "eu"}
		d.Services[service][name] = endpoint{address, tags, new(i % 5), d.Revision, d.Revision}
		d.Leases[d.Revision] = &grant{time.Minute, time.Unix(int64(i), 0).UTC(), map[string]bool{name: true}}
		d.Changed[service] = d.Revision
	}
	return d
}

// clone is the deep copy that a program needs for gob or plain MessagePack.
func (d *directory) clone() *directory {
	c := &directory{maps.Clone(d.Services), maps.Clone(d.Leases), maps.Clone(d.Changed), d.Revision}
	for service, endpoints := range d.Services {
		copied := make(map[string]endpoint, len(endpoints))
		for name, e := range endpoints {
			e.Tags, e.Weight = slices.Clone(e.Tags), new(*e.Weight)
			copied[name] = e
		}
		c.Services[service] = copied
	}
	for id, g := range d.Leases {
		c.Leases[id] = &grant{g.TTL, g.End, maps.Clone(g.Keys)}
	}
	return c
}

// BenchmarkStructImage measures the pause in which commands wait, a whole snapshot, and its restore. The
// figure cpu-ms/op is the processor time of the whole process, with the garbage collector's.
func BenchmarkStructImage(b *testing.B) {
	codecs := []struct {
		name    string
		image   func(*directory) func(io.Writer) error
		restore func(*directory, io.Reader) error
	}{
		{"StructImage", func(d *directory) func(io.Writer) error {
			return imaging.OfStruct(d)
		}, func(d *directory, r io.Reader) error { return imaging.RestoreStruct(d, r) }},
		{"format1", func(d *directory) func(io.Writer) error {
			return inFormat1(func() image { return imaging.OfStruct(d) })
		}, func(d *directory, r io.Reader) error { return imaging.RestoreStruct(d, r) }},
		{"gob", func(d *directory) func(io.Writer) error {
			c := d.clone()
			return func(w io.Writer) error { return gob.NewEncoder(w).Encode(c) }
		}, func(d *directory, r io.Reader) error { return gob.NewDecoder(r).Decode(d) }},
		{"msgpack", func(d *directory) func(io.Writer) error {
			c := d.clone()
			return func(w io.Writer) error {
				buffered := bufio.NewWriter(w)
				_ = msgpack.NewEncoder(buffered).Encode(c) // The restore fails after an error.
				return buffered.Flush()
			}
		}, func(d *directory, r io.Reader) error { return msgpack.NewDecoder(r).Decode(d) }},
	}
	for _, entries := range []int{30_000, 300_000} {
		b.Run(fmt.Sprint(entries), func(b *testing.B) {
			d := newDirectory(entries)
			for _, c := range codecs {
				var stored bytes.Buffer
				if err := c.image(d)(&stored); err != nil {
					b.Fatal(err)
				}
				measure(b, "pause/"+c.name, func() error {
					c.image(d)
					return nil
				})
				measure(b, "snapshot/"+c.name, func() error { return c.image(d)(io.Discard) })
				measure(b, "restore/"+c.name, func() error {
					return c.restore(&directory{}, bytes.NewReader(stored.Bytes()))
				})
			}
		})
	}
}

// BenchmarkMapImage measures the same for many small structs, and for 100 MB of bytes.
func BenchmarkMapImage(b *testing.B) {
	type account struct {
		Owner            string
		Balance, Version int
	}
	b.Run("structs", func(b *testing.B) {
		measureMap(b, 3_000_000, func(i int) account { return account{"ann", i, 1} })
	})
	b.Run("bytes", func(b *testing.B) {
		measureMap(b, 100_000, func(int) []byte { return bytes.Repeat([]byte{1}, 1000) })
	})
}

func measureMap[V any](b *testing.B, entries int, value func(i int) V) {
	b.Helper()
	m := map[string]V{}
	for i := range entries {
		m[fmt.Sprint("key-", i)] = value(i)
	}
	present := func() image { return imaging.OfMap(m) }
	for i, capture := range []func() image{func() image { return inFormat1(present) }, present} {
		var stored bytes.Buffer
		if err := capture()(&stored); err != nil {
			b.Fatal(err)
		}
		format := fmt.Sprint("format", i+1)
		measure(b, "pause/"+format, func() error {
			capture()
			return nil
		})
		measure(b, "snapshot/"+format, func() error { return capture()(io.Discard) })
		measure(b, "restore/"+format, func() error {
			return imaging.RestoreMap(map[string]V{}, bytes.NewReader(stored.Bytes()))
		})
	}
}

func measure(b *testing.B, name string, step func() error) {
	b.Helper()
	b.Run(name, func(b *testing.B) {
		b.ReportAllocs()
		runtime.GC()
		before := processorTime()
		for b.Loop() {
			if err := step(); err != nil {
				b.Fatal(err)
			}
		}
		b.ReportMetric(float64((processorTime()-before).Milliseconds())/float64(b.N), "cpu-ms/op")
	})
}

func processorTime() time.Duration {
	var used syscall.Rusage
	_ = syscall.Getrusage(syscall.RUSAGE_SELF, &used) // It never fails for this process.
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}

package tables

import (
	"context"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
	"golang.org/x/sync/errgroup"

	"paxon/bench/internal/keys"
)

// Records is how one client reaches a store. Read returns nil if there is no value.
type Records interface {
	Read(ctx context.Context, key string) ([]byte, error)
	Write(ctx context.Context, key string, value []byte) error
}

// KeyOf returns the key of a number, as redis-benchmark has it.
func KeyOf(n uint64) string { return fmt.Sprintf("key:%012d", n) }

// stampSize is the length of the mark at the beginning of a written value: the run, the client with its
// number of the write, and the record.
const stampSize = 24

// driver puts a workload on a store. It is the same for all stores.
type driver struct {
	load    Load
	mix     workload
	run     uint64 // A random number, to know the values of this run.
	begun   time.Time
	chooser keys.Chooser

	mu    sync.Mutex
	next  uint64          // The next record to insert.
	count uint64          // All records below exist.
	added map[uint64]bool // Others that exist.
}

// Drive runs the workload of a load, with one client for each of clients. It then checks what they have
// read: see check. The error tells if a store has answered what it must not.
func Drive(ctx context.Context, l Load, clients []Records) (Speed, error) {
	d := &driver{
		load: l, mix: workloadOf(l.Workload), run: rand.Uint64() | 1, begun: time.Now(),
		next: uint64(l.Keys), count: uint64(l.Keys), added: map[uint64]bool{},
		chooser: keys.NewChooser(l.Distribution, l.Keys),
	}
	all := make([]driven, len(clients))
	for i, c := range clients {
		all[i] = driven{driver: d, records: c, client: i, chooser: d.chooser, value: make([]byte, l.Size)}
	}
	l.Clients = len(clients)
	speed, err := Loop(ctx, l, func(ctx context.Context, i int) error { return all[i].operate(ctx) })
	if err == nil {
		err = check(d.run, all)
	}
	return speed, err
}

// Loop has each client of a load make one operation after the other, until the time is over. Operations that
// end after the warm-up have their latency counted, also those in flight at the end.
func Loop(ctx context.Context, l Load, operate func(ctx context.Context, client int) error) (Speed, error) {
	latencies := make([]*hdrhistogram.Histogram, l.Clients)
	var counted atomic.Int64
	begin := time.Now().Add(l.WarmUp)
	end := begin.Add(l.Duration)
	group, ctx := errgroup.WithContext(ctx)
	for client := range latencies {
		latencies[client] = newHistogram()
		group.Go(func() error {
			for asked := time.Now(); !asked.After(end) && ctx.Err() == nil; asked = time.Now() {
				if err := operate(ctx, client); err != nil {
					return err
				}
				now := time.Now()
				if !now.After(begin) {
					continue
				}
				if !now.After(end) {
					counted.Add(1)
				}
				if err := latencies[client].RecordValue(int64(now.Sub(asked))); err != nil {
					return err
				}
			}
			return ctx.Err()
		})
	}
	err, all := group.Wait(), newHistogram()
	for _, h := range latencies {
		all.Merge(h)
	}
	quantile := func(percent float64) float64 { return float64(all.ValueAtQuantile(percent)) / 1e6 }
	return Speed{float64(counted.Load()) / l.Duration.Seconds(), quantile(50), quantile(99)}, err
}

// newHistogram is for latencies in nanoseconds, up to a minute, in three digits.
func newHistogram() *hdrhistogram.Histogram { return hdrhistogram.New(1, int64(time.Minute), 3) }

// driven is one client of a driver.
type driven struct {
	*driver
	records Records
	client  int
	chooser keys.Chooser
	value   []byte
	events  []event
}

func (c *driven) operate(ctx context.Context) error {
	kind := rand.IntN(100)
	if kind < c.mix.insert {
		c.mu.Lock()
		record := c.next
		c.next++
		c.mu.Unlock()
		err := c.write(ctx, record)
		c.insert(record)
		return err
	}
	c.mu.Lock()
	count := c.count
	c.mu.Unlock()
	record := c.chooser.Next(rand.Float64(), count)
	if kind -= c.mix.insert; kind < c.mix.update {
		return c.write(ctx, record)
	}
	if err := c.read(ctx, record); err != nil || kind >= c.mix.update+c.mix.modify {
		return err
	}
	return c.write(ctx, record)
}

// insert notes that a record exists.
func (d *driver) insert(record uint64) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.added[record] = true
	for d.added[d.count] {
		delete(d.added, d.count)
		d.count++
	}
}

// key returns the key of a record. Inserted ones are new in each run.
func (d *driver) key(record uint64) string {
	if record < uint64(d.load.Keys) {
		return KeyOf(record)
	}
	return fmt.Sprintf("%s:%016x", KeyOf(record), d.run)
}

func (c *driven) write(ctx context.Context, record uint64) error {
	number := uint64(c.client)<<32 | uint64(len(c.events))
	binary.BigEndian.PutUint64(c.value, c.run)
	binary.BigEndian.PutUint64(c.value[8:], number)
	binary.BigEndian.PutUint64(c.value[16:], record)
	e := event{record: record, write: true, number: number, begun: time.Since(c.begun)}
	err := c.records.Write(ctx, c.key(record), c.value)
	e.ended = time.Since(c.begun)
	c.events = append(c.events, e)
	return err
}

func (c *driven) read(ctx context.Context, record uint64) error {
	e := event{record: record, begun: time.Since(c.begun)}
	value, err := c.records.Read(ctx, c.key(record))
	if err != nil {
		return err
	}
	e.ended = time.Since(c.begun)
	if len(value) != c.load.Size {
		return &staleError{c.key(record), fmt.Sprintf("%d bytes, expected %d", len(value), c.load.Size)}
	}
	if binary.BigEndian.Uint64(value) == c.run {
		if of := binary.BigEndian.Uint64(value[16:]); of != record {
			return &staleError{c.key(record), "the value of " + c.key(of)}
		}
		e.known, e.number = true, binary.BigEndian.Uint64(value[8:])
	}
	c.events = append(c.events, e)
	return nil
}

package local

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/bench"
	"paxon/process"
)

const name = "local"

// System is what the processes of Measure run.
func System() bench.System { return system{} }

type system struct{}

func (system) Name() string { return name }
func (system) Unlisted()    {}

// Open makes a member that waits for the request to open its contender.
func (system) Open(_ context.Context, s bench.Setup) (bench.Member, error) {
	return &member{setup: s, suspected: make(chan time.Time, 1)}, nil
}

// request has one of its fields set.
type request struct {
	Open     *opening
	Load     int    // The messages in each call.
	Settle   uint64 // Waits until so many messages are delivered.
	Watch    uint64 // Makes the member broadcast the message of this number when it suspects the leader.
	Takeover bool   // Waits for that broadcast.
}

// member implements bench.Callee.
type member struct {
	setup bench.Setup
	opening
	running contender

	sent      uint64
	delivered atomic.Uint64
	wrong     atomic.Pointer[error] // The first delivery out of order.
	watching  atomic.Bool
	suspected chan time.Time
	tookOver  chan takeover
}

type takeover struct {
	took time.Duration
	err  error
}

func (m *member) self() process.ID { return process.ID(m.setup.Member + 1) }

func (m *member) Leader() (int, error) { return int(m.running.leader()) - 1, nil }

func (m *member) Submit(messages []*bench.Message) { bench.Finish(messages, errors.ErrUnsupported) }

func (m *member) Settle(ctx context.Context, count uint64) error {
	return bench.Until(ctx, fmt.Sprintf("the delivery of message %d", count), func() (bool, error) {
		if err := m.wrong.Load(); err != nil {
			return false, *err
		}
		return m.Contender.Bare || m.delivered.Load() == count, nil
	})
}

func (m *member) Close() error {
	if m.running == nil {
		return nil
	}
	return m.running.Close()
}

func (m *member) Call(ctx context.Context, asked json.RawMessage) (answer any, err error) {
	var r request
	switch err := json.Unmarshal(asked, &r); {
	case err != nil:
		return nil, err
	case r.Open != nil:
		m.opening = *r.Open
		m.running, err = m.open()
		return nil, err
	case r.Load > 0:
		return m.load(ctx, r.Load)
	case r.Watch > 0:
		m.watch(ctx, r.Watch)
		return nil, nil
	case r.Takeover:
		if m.Contender.Bare {
			m.suspect() // It has no failure detector.
		}
		t := <-m.tookOver
		return t.took, t.err
	}
	return nil, m.Settle(ctx, r.Settle)
}

// deliver checks that a payload is the next one.
func (m *member) deliver(payload []byte) {
	want := m.delivered.Add(1) - 1
	if len(payload) != m.Size || binary.LittleEndian.Uint64(payload) != want {
		err := fmt.Errorf("%v has delivered %.8x of %d bytes: expected message %d", m.self(), payload,
			len(payload), want)
		m.wrong.CompareAndSwap(nil, &err)
	}
}

// suspect notes the time of the first suspicion after Watch.
func (m *member) suspect() {
	if m.watching.Swap(false) {
		m.suspected <- time.Now()
	}
}

func (m *member) watch(ctx context.Context, number uint64) {
	m.sent, m.tookOver = number, make(chan takeover, 1)
	payloads := m.payloads(1)
	m.watching.Store(true)
	go func() {
		select {
		case since := <-m.suspected:
			err := m.send(ctx, payloads)
			m.tookOver <- takeover{time.Since(since), err}
		case <-ctx.Done():
			m.tookOver <- takeover{err: ctx.Err()}
		}
	}()
}

func (m *member) payloads(count int) (all [][]byte) {
	for range count {
		all = append(all, make([]byte, m.Size))
	}
	return all
}

// send numbers the payloads, and broadcasts them in one call.
func (m *member) send(ctx context.Context, payloads [][]byte) error {
	for _, p := range payloads {
		binary.LittleEndian.PutUint64(p, m.sent)
		m.sent++
	}
	return m.running.broadcast(ctx, payloads)
}

// load makes one call after the other. It reads the clock once for each.
func (m *member) load(ctx context.Context, each int) (l Load, err error) {
	payloads, latencies := m.payloads(each), hdrhistogram.New(1, int64(time.Hour), 3)
	var elapsed time.Duration
	for _, span := range []time.Duration{m.WarmUp, m.Duration} {
		latencies.Reset()
		begun := time.Now()
		for elapsed = 0; elapsed < span; {
			if err := m.send(ctx, payloads); err != nil {
				return l, err
			}
			before := elapsed
			elapsed = time.Since(begun)
			if err := bench.Record(latencies, elapsed-before); err != nil {
				return l, err
			}
		}
	}
	return Load{
		P50: time.Duration(latencies.ValueAtQuantile(50)), P99: time.Duration(latencies.ValueAtQuantile(99)),
		PerSecond: float64(latencies.TotalCount()) * float64(each) / elapsed.Seconds(), Sent: m.sent,
	}, nil
}

package local

import (
	"context"
	"errors"
	"os"
	"time"

	"paxon/bench"
)

// processes is the size of each cluster.
const processes = 3

// Config says what Measure does.
type Config struct {
	Contender Contender
	// Size is the length of a payload, at least bench.MinSize.
	Size int
	// WarmUp and Duration are those of each of the two loads.
	WarmUp, Duration time.Duration
	// Dir is where the directories of the processes are made. "" is the default of the system.
	Dir string
}

// Many is how many messages a call of the second load has: 1,024, or fewer that make 1 MiB.
func (c Config) Many() int { return max(1, min(1024, 1<<20/c.Size)) }

// Load is the result of calls that follow each other.
type Load struct {
	P50, P99  time.Duration // Of a call.
	PerSecond float64       // Messages.
	Sent      uint64        // Messages of the cluster so far, the warm-up included.
}

// Result is one measurement. Many is zero for a bare contender, which has no batches.
type Result struct {
	One, Many Load
	Takeover  time.Duration
}

// SharedDir is where segments and sockets are made.
func SharedDir() string {
	if dir, err := os.Stat("/dev/shm"); err == nil && dir.IsDir() {
		return "/dev/shm"
	}
	return os.TempDir()
}

// Measure measures a contender once. The program must pass System to bench.ServeChildWith if bench.IsChild
// returns true. Afterwards no process and no file is left.
func Measure(ctx context.Context, c Config) (r Result, err error) {
	shared, err := os.MkdirTemp(SharedDir(), "paxon-bench-")
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(shared)) }()
	open := opening{c, shared}
	if err := open.format(); err != nil {
		return r, err
	}
	err = bench.Drive(ctx, bench.Config{
		Settings: []bench.Setting{{System: name, Processes: processes, Size: c.Size, Outstanding: 1}},
		Duration: c.Duration, Repeat: 1, Dir: c.Dir,
	}, func(d bench.Driven) error {
		r, err = open.drive(ctx, d)
		return err
	})
	return r, err
}

func (o opening) drive(ctx context.Context, d bench.Driven) (r Result, err error) {
	// call does nothing after the first error.
	call := func(member int, what string, asked request, answer any) {
		if err == nil {
			err = d.Call(ctx, member, what, o.WarmUp+o.Duration, asked, answer)
		}
	}
	for member := range processes {
		call(member, "a start", request{Open: &o}, new(any))
	}
	if err != nil {
		return r, err
	}
	leader, err := d.Leader(ctx)
	call(leader, "single messages", request{Load: 1}, &r.One)
	if !o.Contender.Bare {
		call(leader, "many messages", request{Load: o.Many()}, &r.Many)
	}
	sent := max(r.One.Sent, r.Many.Sent)
	for member := range processes {
		call(member, "all deliveries", request{Settle: sent}, new(any))
	}
	next := 0
	if leader == 0 {
		next = 1
	}
	call(next, "the watch", request{Watch: sent}, new(any))
	if err == nil {
		d.Kill(leader)
	}
	call(next, "a new leader", request{Takeover: true}, &r.Takeover)
	call(processes-leader-next, "its delivery", request{Settle: sent + 1}, new(any))
	return r, err
}

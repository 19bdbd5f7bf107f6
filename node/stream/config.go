package stream

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"paxon/internal/rows"
	"paxon/node/memory"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons/table"
)

// Defaults and bounds.
const (
	// DefaultRing is a size of rings that stays in the caches of a core.
	DefaultRing = 1 << 20
	// DefaultTimeout and DefaultSpin are those of Config.
	DefaultTimeout = 100 * time.Millisecond
	DefaultSpin    = 100 * time.Microsecond
	// MaxProcesses is the most processes of a stream.
	MaxProcesses = 64
)

// cluster is the name that the segments of all streams have.
const cluster = "stream"

// Config describes one process of a stream.
type Config struct {
	// Dir and Processes are the arguments of Format.
	Dir       string
	Processes int
	// Process is the id of this process, from 1 to Processes.
	Process process.ID
	// Timeout is how long a process may be silent before it is suspected, at least 1 ms. It should be the
	// same at all processes. A process that calls Close is suspected at once.
	Timeout time.Duration
	// Spin is how long a process polls in vain before it sleeps. Waking it costs tens of microseconds. With a
	// negative value it never spins.
	Spin time.Duration

	// Deliver gets the entries in order, perhaps before Open returns. It must not keep the payload. Calls of
	// Deliver and LeaderChanged never overlap. Both may be nil, and must not call Broadcast or Close.
	Deliver func(e table.Entry)
	// LeaderChanged is called when Leader changes.
	LeaderChanged func(leader process.ID)
	// Suspected is called when a process has been silent for Timeout, on a goroutine of its own. It may be
	// nil, and must not block.
	Suspected func(p process.ID)
}

func (c Config) withDefaults() (Config, error) {
	c.Timeout, c.Spin = cmp.Or(c.Timeout, DefaultTimeout), cmp.Or(c.Spin, DefaultSpin)
	switch err := checkProcesses(c.Processes); {
	case err != nil:
		return c, err
	case c.Process < 1 || c.Process > process.ID(c.Processes):
		return c, fmt.Errorf("stream: process %d: expected 1 to %d", c.Process, c.Processes)
	case c.Timeout < time.Millisecond:
		return c, fmt.Errorf("stream: a timeout of %v: expected at least 1ms, or 0", c.Timeout)
	}
	return c, nil
}

func checkProcesses(n int) error {
	if n < 1 || n > MaxProcesses {
		return fmt.Errorf("stream: %d processes: expected 1 to %d", n, MaxProcesses)
	}
	return nil
}

// Format makes an empty stream in a directory, best one below /dev/shm. Each process gets a ring of so many
// bytes, a multiple of 4 KiB. A payload may have table.MaxPayload of that. The error is a
// *memory.FormattedError if the directory has a stream already.
func Format(dir string, processes, ring int) error {
	if err := checkProcesses(processes); err != nil {
		return err
	}
	layout, err := rows.Layout(cluster, quorum.Processes(processes), ring)
	if err != nil {
		return fmt.Errorf("stream: %w", err)
	}
	return memory.Format(dir, layout)
}

// open maps the table.
func (c Config) open() (*memory.Set, *rows.Rows, error) {
	set, err := memory.Open(memory.Config{
		Dir: c.Dir, Cluster: cluster, Content: rows.Content,
		Processes: quorum.Processes(c.Processes), Process: c.Process,
	})
	if _, missing := errors.AsType[*memory.UnformattedError](err); missing {
		return nil, nil, fmt.Errorf("stream: %q has no stream: call Format first", c.Dir)
	}
	if err != nil {
		return nil, nil, err
	}
	r, err := rows.New(set, c.Process)
	if err != nil {
		return nil, nil, errors.Join(err, set.Close())
	}
	return set, r, nil
}

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"
	"time"

	"paxon/bench/peers/weight/store"
	"paxon/internal/ports"
	"paxon/internal/tooling/launch"
	"paxon/internal/wait"
)

const (
	processes = 3
	writes    = 10
	// patience is the longest time for the start of a cluster and its writes.
	patience = time.Minute
)

// cluster has the addresses of the processes of one store.
type cluster struct{ peers, http []string }

func addresses() (both [2]cluster, err error) {
	free, err := ports.Free(4 * processes)
	if err != nil {
		return both, err
	}
	parts := slices.Collect(slices.Chunk(free, processes))
	return [2]cluster{{parts[0], parts[1]}, {parts[2], parts[3]}}, nil
}

func directory(program string, p int) string { return program + "-" + strconv.Itoa(p) }

// run keeps the processes running during a function. A process that ends early ends its context.
func (c cluster) run(ctx context.Context, program string, during func(context.Context) error) error {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	for p := range processes {
		args := append([]string{strconv.Itoa(p), directory(program, p), c.http[p]}, c.peers...)
		child, err := launch.Start(exec.CommandContext(ctx, program, args...), "")
		if err != nil {
			return err
		}
		running.Go(func() {
			<-child.Done()
			cancel(fmt.Errorf("%s has ended: %w", filepath.Base(program), child.Err()))
		})
	}
	return during(ctx)
}

func (c cluster) call(ctx context.Context, p int, method, path string, answer any) error {
	q, err := http.NewRequestWithContext(ctx, method, "http://"+c.http[p]+path, http.NoBody)
	if err != nil {
		return err
	}
	response, err := http.DefaultClient.Do(q)
	if err != nil {
		return err
	}
	text, err := io.ReadAll(response.Body)
	if err := errors.Join(err, response.Body.Close()); err != nil {
		return err
	}
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s %s: %s: %s", method, path, response.Status, text)
	}
	return json.Unmarshal(text, answer)
}

// write makes each write at any process that takes it, and waits until all processes have it.
func (c cluster) write(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	// until repeats a call at p, p + step and so on, until it answers with the value.
	until := func(p, step int, method, path, value string) error {
		for got := ""; ; p = (p + step) % processes {
			err := c.call(ctx, p, method, path, &got)
			if err == nil && got == value {
				return nil
			}
			if ended := wait.For(ctx, 10*time.Millisecond); ended != nil {
				return errors.Join(fmt.Errorf("%s %s: %q, expected %q", method, path, got, value), err, ended)
			}
		}
	}
	for i := range writes {
		path, value := fmt.Sprint("/keys/key", i), fmt.Sprint("value", i)
		err := until(0, 1, http.MethodPut, path+"/"+value, value)
		for p := 0; p < processes && err == nil; p++ {
			err = until(p, 0, http.MethodGet, path, value)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// idle is the mean share of one core that the processes take which lead neither before a pause nor after it.
func (c cluster) idle(ctx context.Context, pause time.Duration) (float64, error) {
	var seen [2][processes]store.Status
	var at [2]time.Time
	for i, d := range []time.Duration{pause / 10, pause} { // The first pause lets the start end.
		if err := wait.For(ctx, d); err != nil {
			return 0, err
		}
		at[i] = time.Now()
		for p := range processes {
			if err := c.call(ctx, p, http.MethodGet, "/status", &seen[i][p]); err != nil {
				return 0, err
			}
		}
	}
	var used, watched time.Duration
	for p, after := range seen[1] {
		if before := seen[0][p]; !before.Leads && !after.Leads {
			used, watched = used+after.CPU-before.CPU, watched+at[1].Sub(at[0])
		}
	}
	if watched == 0 {
		return 0, errors.New("each process has led: expected a follower: measure on a quieter machine")
	}
	return used.Seconds() / watched.Seconds(), nil
}

// disk is the space of the files in the largest directory of a program's processes, in bytes.
func disk(program string) (most int64, err error) {
	for p := 0; p < processes && err == nil; p++ {
		var sum int64
		err = filepath.Walk(directory(program, p), func(_ string, file fs.FileInfo, err error) error {
			if errors.Is(err, fs.ErrNotExist) {
				return nil // The process has just removed it.
			}
			if err != nil || file.IsDir() {
				return err
			}
			if stat, ok := file.Sys().(*syscall.Stat_t); ok {
				sum += 512 * stat.Blocks
			}
			return nil
		})
		most = max(most, sum)
	}
	return most, err
}

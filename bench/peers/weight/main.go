package main

import (
	"context"
	"debug/buildinfo"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"
)

// weight is the cost of one store.
type weight struct {
	idle          float64 // The mean share of one core that a follower takes.
	disk, program int64   // In bytes. Disk is that of the largest directory.
	modules       int     // With the library itself.
}

func main() {
	idle := flag.Duration("idle", 10*time.Second, "how long the idle processes are watched")
	flag.Parse()
	if *idle <= 0 || flag.NArg() > 0 {
		log.Printf("arguments %q: expected at most -idle, with a time such as 10s", os.Args[1:])
		os.Exit(2)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	raft, paxon, err := measure(ctx, *idle)
	stop()
	if err != nil {
		log.Fatal(err)
	}
	fmt.Print(table(raft, paxon))
}

func table(raft, paxon weight) string {
	return fmt.Sprintf(`| a small store, three processes | hashicorp/raft | Paxon |
| --- | --: | --: |
| idle CPU of a follower, of one core | %.2f %% | %.2f %% |
| disk of a process after %d writes | %d KiB | %d KiB |
| stripped program | %.1f MB | %.1f MB |
| modules linked | %d | %d |
`, 100*raft.idle, 100*paxon.idle, writes, raft.disk>>10, paxon.disk>>10,
		float64(raft.program)/1e6, float64(paxon.program)/1e6, raft.modules, paxon.modules)
}

func measure(ctx context.Context, idle time.Duration) (raft, paxon weight, err error) {
	dir, err := os.MkdirTemp("", "paxon-weight-")
	if err != nil {
		return raft, paxon, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	const stores = "paxon/bench/peers/weight/"
	said, err := exec.CommandContext(ctx, "go", "build", "-ldflags=-s -w", "-o", dir,
		stores+"onraft", stores+"onpaxon").CombinedOutput()
	if err != nil {
		return raft, paxon, fmt.Errorf("the build, which must run in bench/peers: %w: %s", err, said)
	}
	free, err := addresses()
	if err != nil {
		return raft, paxon, err
	}
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return raft.measure(ctx, filepath.Join(dir, "onraft"), free[0], idle) })
	group.Go(func() error { return paxon.measure(ctx, filepath.Join(dir, "onpaxon"), free[1], idle) })
	err = group.Wait()
	return raft, paxon, err
}

func (w *weight) measure(ctx context.Context, program string, c cluster, idle time.Duration) error {
	file, err := os.Stat(program)
	if err != nil {
		return err
	}
	info, err := buildinfo.ReadFile(program)
	if err != nil {
		return err
	}
	w.program, w.modules = file.Size(), len(info.Deps)
	return c.run(ctx, program, func(ctx context.Context) (err error) {
		if err := c.write(ctx); err != nil {
			return err
		}
		if w.idle, err = c.idle(ctx, idle); err != nil {
			return err
		}
		w.disk, err = disk(program)
		return err
	})
}

package benchcmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	"paxon/bench"
	"paxon/command/internal/cli"
)

// peersName is the program with the drivers of other systems. It is a module of its own, because it needs
// theirs.
const peersName = "paxon-peers"

// peerSystems finds the program of the other systems, and asks it. A run that is only redrawn needs none.
func (o *Options) peerSystems(ctx context.Context, notes io.Writer) (all []bench.SystemInfo, err error) {
	if o.Bench.Peers, err = findPeers(ctx, o.PeersProgram, notes); err == nil {
		return bench.Systems(ctx, o.Bench.Peers)
	}
	if _, absent := os.Stat(o.Bench.Resume); absent == nil {
		if all = bench.RecordedSystems(o.Bench.Resume); len(all) > 0 {
			o.Bench.Peers, err = []string{cmp.Or(o.PeersProgram, peersName)}, nil
		}
	}
	return all, err
}

// checkSuspicion refuses a time-out for a system that would ignore it.
func (o *Options) checkSuspicion(peer bench.SystemInfo) error {
	if o.given("suspicion") && peer.OwnTimeouts {
		return cli.Usagef("--suspicion and --peer %s: expected one of them, because that system keeps "+
			"its own time-outs", peer.Name)
	}
	return nil
}

// findPeers returns the command that runs other systems: the program that was given, one beside this program
// or on the path, or one that is built from the repository.
func findPeers(ctx context.Context, given string, notes io.Writer) ([]string, error) {
	if given != "" {
		path, err := exec.LookPath(given)
		if err != nil {
			return nil, cli.Usagef(
				"--peers-program %s: %w: make it with go build -C bench/peers -o PROGRAM", given, err)
		}
		return []string{path}, nil
	}
	if own, err := os.Executable(); err == nil {
		if path, err := exec.LookPath(filepath.Join(filepath.Dir(own), peersName)); err == nil {
			return []string{path}, nil
		}
	}
	if path, err := exec.LookPath(peersName); err == nil {
		return []string{path}, nil
	}
	source := findSource()
	if source == "" {
		return nil, cli.Usagef("--peer: found no program %s: expected --peers-program, "+
			"or a clone of the repository around the working directory", peersName)
	}
	return buildPeers(ctx, source, notes)
}

// findSource returns bench/peers of a clone in or above the working directory, or nothing.
func findSource() string {
	dir, err := os.Getwd()
	for err == nil {
		source := filepath.Join(dir, "bench", "peers")
		if _, missing := os.Stat(filepath.Join(source, "go.mod")); missing == nil {
			return source
		}
		above := filepath.Dir(dir)
		if above == dir {
			break
		}
		dir = above
	}
	return ""
}

// buildPeers builds the program into the cache of the user, where the next build finds it.
func buildPeers(ctx context.Context, source string, notes io.Writer) ([]string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return nil, err
	}
	program := filepath.Join(cache, "paxon", peersName)
	describe, stop := cli.Spin(notes)
	defer stop()
	describe("building the drivers of other systems, some minutes the first time")
	text, err := exec.CommandContext(ctx, "go", "build", "-C", source, "-o", program, ".").CombinedOutput()
	if err != nil {
		return nil, fmt.Errorf("go build -C %s: %w\n%s", source, err, text)
	}
	return []string{program}, nil
}

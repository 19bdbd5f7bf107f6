package cluster

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"

	"paxon/internal/ports"
	"paxon/node/backup"
)

// Move gives the links of all processes new ports, and writes them into all files. No process may run. A
// cluster with a Route needs that call again.
func (l *Local) Move() error {
	free, err := ports.Free(3 * len(l.links)) // The old ports are free too.
	if err != nil {
		return err
	}
	used := map[string]bool{}
	for _, address := range slices.Concat(l.links, l.api) {
		used[portOf(address)] = true
	}
	free = slices.DeleteFunc(free, func(address string) bool { return used[portOf(address)] })
	for i, old := range l.links {
		l.links[i] = strings.TrimSuffix(old, portOf(old)) + portOf(free[i])
	}
	l.moved = true
	return l.Route(directly)
}

func portOf(address string) string {
	_, port, _ := net.SplitHostPort(address) // All addresses of a Local have a port.
	return port
}

// Restored prepares an existing, empty directory for a new cluster that continues the backup in a file. That
// cluster has the same founders, flags and liars, and no spares. Its founders run "paxon restore".
func (l *Local) Restored(ctx context.Context, dir, file string) (*Local, error) {
	f, err := os.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close() //nolint:errcheck // It is only read.
	header, _, err := backup.Peek(ctx, f)
	if err != nil {
		return nil, err
	}
	next, err := l.Successor(dir, header)
	if err != nil {
		return nil, err
	}
	for id := 1; id <= l.config.Processes; id++ {
		c := exec.CommandContext(ctx, l.executable, "restore", "--config", next.path(id, ".yaml"), file)
		c.Env = slices.DeleteFunc(os.Environ(), func(v string) bool { return strings.HasPrefix(v, "PAXON_") })
		if said, err := c.CombinedOutput(); err != nil {
			return nil, fmt.Errorf("the restore of p%d: %w: %s", id, err, said)
		}
	}
	return next, nil
}

// Successor is Restored without "paxon restore". The caller prepares the directories of the founders.
func (l *Local) Successor(dir string, origin backup.Header) (*Local, error) {
	next, err := newLocal(l.executable, dir, origin.Name(clusterName), l.variant, l.config.Processes)
	if err != nil {
		return nil, err
	}
	next.flags, next.lies = l.flags, l.lies
	return next, nil
}

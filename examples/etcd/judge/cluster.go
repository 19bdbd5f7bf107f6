package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"paxon/internal/ports"
	"paxon/internal/tooling/launch"
	"paxon/internal/tooling/proxy"
	"paxon/internal/tooling/torture"
	"paxon/node/disks"
	"paxon/process"
)

// smallImages makes a trial of seconds write images, truncate the history, and send images to those behind.
const smallImages = "imageBytes: 8192\nprogressInterval: 100ms\nnode:\n  retainBytes: 4096\n"

const clusterName = "etcd"

// cluster is processes on this machine, with a proxy on each link.
type cluster struct {
	options
	// settings begin each configuration. They end within the key node.
	settings string
	// fail is told of a process that ends by itself.
	fail func(error)

	all     []*member // By their numbers, with those that may replace others.
	serving []*member // One for each endpoint.
	links   *torture.Proxies
	disks   []string // The directories of the shared disks, if the variant has any.
}

// member is one process, across its starts.
type member struct {
	id                        process.ID
	clients, links, operators string
	// dials has the proxy by which it reaches each other process.
	dials map[process.ID]string
	// nowhere is the address that it announces. It refuses all connections, so no peer bypasses its proxy.
	nowhere *proxy.Relay

	starts int
	child  *launch.Process // The last start, or nil.
}

// newCluster prepares the first members and some more processes, and starts none. The caller must close it.
func newCluster(o options, more int, settings string, fail func(error)) (*cluster, error) {
	c := &cluster{options: o, settings: settings, fail: fail, links: torture.NewProxies()}
	if err := errors.Join(c.connect(o.processes+more), c.shareDisks()); err != nil {
		c.close()
		return nil, err
	}
	c.serving = append(c.serving, c.all[:o.processes]...)
	return c, nil
}

func (c *cluster) connect(processes int) error {
	if err := os.MkdirAll(c.dir, 0o700); err != nil {
		return err
	}
	free, err := freePorts(3 * processes)
	if err != nil {
		return err
	}
	for i := range processes {
		m := &member{id: process.ID(i + 1), clients: free[3*i], links: free[3*i+1], operators: free[3*i+2]}
		if m.nowhere, err = proxy.NewRelay(); err != nil {
			return err
		}
		c.all = append(c.all, m)
	}
	for _, from := range c.all {
		from.dials = map[process.ID]string{from.id: from.nowhere.Address()}
		for _, to := range c.all {
			if to == from {
				continue
			}
			if from.dials[to.id], err = c.links.Add(from.id, to.id, to.links); err != nil {
				return err
			}
		}
	}
	return nil
}

// shareDisks formats the shared disks of a built-in variant that needs them.
func (c *cluster) shareDisks() error {
	const count = 3
	v, err := variantOf(c.variant)
	if needed := err == nil && v.Disks && !v.Memory; !needed {
		return nil
	}
	for i := range count {
		c.disks = append(c.disks, filepath.Join(c.dir, fmt.Sprint("disk", i+1)))
	}
	return disks.Format(clusterName, c.disks)
}

// freePorts prefers a loopback address of its own. No other program then takes the port of a killed process.
func freePorts(n int) ([]string, error) {
	if free, err := ports.FreeAt(fmt.Sprintf("127.40.%d.%d", rand.N(256), 1+rand.N(254)), n); err == nil {
		return free, nil
	}
	return ports.Free(n)
}

func (c *cluster) path(m *member, suffix string) string {
	return filepath.Join(c.dir, m.id.String()+suffix)
}

func (c *cluster) configuration(m *member) string {
	text := &strings.Builder{}
	say(text, "listen: %s\njournal: %q", m.clients, c.path(m, fmt.Sprintf(".%d.journal", m.starts)))
	say(text, "%s  cluster: %s\n  process: %d\n  variant: %q", c.settings, clusterName, m.id, c.variant)
	say(text, "  dir: %q\n  listen: %s\n  api: %s\n  autoInit: true", c.path(m, ""), m.links, m.operators)
	if len(c.disks) > 0 {
		say(text, "  disks:")
	}
	for _, disk := range c.disks {
		say(text, "    - %q", disk)
	}
	say(text, "  join: %t\n  peers:", int(m.id) > c.processes)
	var later []*member
	for i, peer := range c.all {
		if i < c.processes || peer == m {
			say(text, "    %d: %s", peer.id, m.dials[peer.id])
		} else {
			later = append(later, peer)
		}
	}
	if len(later) > 0 {
		say(text, "  addresses:")
	}
	for _, peer := range later {
		say(text, "    %d: %s", peer.id, m.dials[peer.id])
	}
	return text.String()
}

// start starts processes, and does not wait for them.
func (c *cluster) start(members ...*member) error {
	for _, m := range members {
		if err := c.startOne(m); err != nil {
			return fmt.Errorf("the start of %v: %w", m.id, err)
		}
	}
	return nil
}

func (c *cluster) startOne(m *member) (err error) {
	m.starts++
	name, args := c.program, []string{"--config", c.path(m, ".yaml")}
	if name == "" {
		name, err = os.Executable()
	}
	if c.staleReads {
		args = append(args, "--stale-reads")
	}
	if err := errors.Join(err, os.WriteFile(args[1], []byte(c.configuration(m)), 0o600)); err != nil {
		return err
	}
	command, log := exec.Command(name, args...), c.path(m, ".log")
	command.Stdout, command.SysProcAttr = io.Discard, tethered()
	command.WaitDelay = time.Second // A program may be a script, whose children keep the output open.
	child, err := launch.Start(command, log)
	if err != nil {
		return err
	}
	m.child = child
	go func() {
		<-child.Done()
		if !child.Killed() {
			why := reason(log)
			c.fail(lapse{fmt.Errorf("%v has ended by itself (%v): %s", m.id, command.ProcessState, why)})
		}
	}()
	return os.Chmod(log, 0o600)
}

// reason returns the line of a log that says why its process has ended.
func reason(log string) string {
	read, _ := os.ReadFile(log)
	text := strings.TrimSpace(string(read))
	if _, after, found := strings.Cut(text, "\npanic: "); found {
		text, _, _ = strings.Cut("panic: "+after, "\n")
	}
	return text[strings.LastIndex(text, "\n")+1:]
}

// kill ends processes by kill -9, and waits for that.
func kill(members ...*member) {
	var kills sync.WaitGroup
	for _, m := range members {
		if m.child != nil {
			kills.Go(m.child.Kill)
		}
	}
	kills.Wait()
}

func (c *cluster) close() {
	kill(c.all...)
	c.links.Close()
	for _, m := range c.all {
		m.nowhere.Close()
	}
}

func (c *cluster) endpoints() (all []string) {
	for _, m := range c.serving {
		all = append(all, m.clients)
	}
	return all
}

// persist repeats a call until it succeeds, or ctx ends. It then returns the last error of the call.
func persist(ctx context.Context, call func(context.Context) error) error {
	for {
		err := call(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return err
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// insist is persist within the patience. The error says what was expected.
func (o options) insist(ctx context.Context, expected string, call func(context.Context) error) error {
	limited, cancel := context.WithTimeout(ctx, o.patience)
	defer cancel()
	err := persist(limited, call)
	if err != nil && ctx.Err() != nil {
		return context.Cause(ctx)
	} else if err != nil {
		return lapse{fmt.Errorf("expected within %v that %s: %w", o.patience, expected, err)}
	}
	return nil
}

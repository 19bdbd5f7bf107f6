package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"paxon/bench/tables"
	"paxon/internal/tooling/launch"
)

const (
	members = 3
	// patience bounds each wait for a cluster.
	patience = 30 * time.Second
)

// cluster is three processes of one system.
type cluster struct {
	dir       string
	processes []*process
}

// process is a member, and a client with one connection to it.
type process struct {
	*clientv3.Client
	child   *launch.Process // Its standard input takes questions.
	answers *os.File
}

// start returns a cluster that has all keys of the loads.
func start(ctx context.Context, system string, o options) (_ *cluster, err error) {
	addresses, err := tables.Addresses(2 * members)
	if err != nil {
		return nil, err
	}
	c := &cluster{}
	if c.dir, err = os.MkdirTemp(o.dir, "beside"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			c.stop()
		}
	}()
	for i := range members {
		dir := filepath.Join(c.dir, strconv.Itoa(i))
		text := configuration(system, i, dir, addresses[:members], addresses[members:])
		if err := os.WriteFile(dir+".yaml", []byte(text), 0o600); err != nil {
			return nil, err
		}
		env := []string{systemVariable + "=" + system}
		if o.profiles != "" {
			env = append(env, profileVariable+"="+filepath.Join(o.profiles, fmt.Sprint(system, i, ".pprof")))
		}
		p, err := spawn(dir+".yaml", env)
		if err != nil {
			return nil, err
		}
		c.processes = append(c.processes, p)
	}
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for i, p := range c.processes {
		if err := p.connect(ctx, addresses[i]); err != nil {
			return nil, fmt.Errorf("member %d does not serve: %w", i, err)
		}
	}
	return c, fill(ctx, c.processes[0].Client)
}

func spawn(file string, env []string) (*process, error) {
	self, err := os.Executable()
	if err != nil {
		return nil, err
	}
	answers, theirs, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	c := exec.Command(self, "--config", file)
	c.Env, c.ExtraFiles, c.Stderr = append(os.Environ(), env...), []*os.File{theirs}, os.Stderr
	child, err := launch.Start(c, "")
	return &process{child: child, answers: answers}, errors.Join(err, theirs.Close())
}

func (p *process) connect(ctx context.Context, address string) (err error) {
	p.Client, err = clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop()})
	if err == nil {
		_, err = p.Get(ctx, key(0))
	}
	return err
}

// leaderFirst returns the processes, beginning with the leader.
func (c *cluster) leaderFirst(ctx context.Context) ([]*process, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	for {
		for i, p := range c.processes {
			status, err := p.Status(ctx, p.Endpoints()[0])
			if err != nil {
				return nil, err
			}
			if status.Leader == status.Header.MemberId {
				return slices.Concat(c.processes[i:], c.processes[:i]), nil
			}
		}
	}
}

// used returns the CPU time of all members since their start.
func (c *cluster) used() (sum time.Duration, err error) {
	for _, p := range c.processes {
		var used time.Duration
		if _, err := fmt.Fprintln(p.child.Stdin); err != nil {
			return 0, err
		}
		if _, err := fmt.Fscanln(p.answers, &used); err != nil {
			return 0, err
		}
		sum += used
	}
	return sum, nil
}

// stop ends the members, of which one may be dead, and removes their data.
func (c *cluster) stop() {
	for _, p := range c.processes {
		if p.Client != nil {
			_ = p.Close()
		}
		_, _ = p.child.Stdin.Close(), p.answers.Close()
	}
	for _, p := range c.processes {
		<-p.child.Done()
	}
	_ = os.RemoveAll(c.dir)
}

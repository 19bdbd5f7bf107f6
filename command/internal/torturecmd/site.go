package torturecmd

import (
	"context"
	"io"
	"os"
	"path/filepath"

	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/cli"
	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/torture"
	"paxon/process"
)

// keptProxies is how many abandoned sets of proxies keep their ports. Processes may still dial those, and
// must reach no other program there. A set has a listener for each link, so a long history cannot keep all.
const keptProxies = 3

// site is the processes and the network of one history. The faults move, restore and salvage
// replace them.
type site struct {
	dir        string
	program    cli.Program
	form       string // Of the machine, empty for none.
	local      *cluster.Local
	rate       bandwidth.Rate
	namespaces *torture.Namespaces // Nil with proxies.
	proxies    []*torture.Proxies  // The last ones work.
}

// prepare makes the spares and the network of a new cluster, and enters the cluster into a configuration.
func (s *site) prepare(c *torture.Config) (err error) {
	local := s.local
	c.Keys = local.Keys()
	c.Start = func(ctx context.Context, id process.ID) (torture.Machine, error) { return local.Run(ctx, id) }
	c.Files = func(id process.ID) torture.Files {
		storage, config := local.Files(id)
		return torture.Files{Storage: storage, Config: config}
	}
	if c.Spares > 0 {
		c.Address, c.Join = local.Address, local.Join
		if err := local.AddSpares(c.Spares); err != nil {
			return err
		}
	}
	if c.Disks, err = local.LinkDisks(); err != nil {
		return err
	}
	if s.namespaces != nil {
		c.Network = s.namespaces
		return local.Place(s.namespaces.Host, s.namespaces.Enter)
	}
	return s.route(c)
}

// route leads all links through new proxies.
func (s *site) route(c *torture.Config) (err error) {
	for _, old := range s.proxies {
		old.Abandon()
	}
	for len(s.proxies) > keptProxies {
		s.proxies[0].Close()
		s.proxies = s.proxies[1:]
	}
	proxies, shared := torture.NewProxies(), map[process.ID]string{}
	proxies.Limit(int64(s.rate))
	s.proxies, c.Network = append(s.proxies, proxies), proxies
	for i := range c.Spares {
		id := process.ID(c.Processes + i + 1)
		if shared[id], err = proxies.Share(id, s.local.Address(id)); err != nil {
			return err
		}
		c.Address = func(id process.ID) string { return shared[id] }
	}
	return s.local.Route(func(from, to process.ID, listens string) (string, error) {
		if address, spare := shared[to]; spare {
			return address, nil
		}
		return proxies.Add(from, to, listens)
	})
}

// move implements torture.Config.Move.
func (s *site) move(c *torture.Config) error {
	if err := s.local.Move(); err != nil || s.namespaces != nil {
		return err
	}
	return s.route(c)
}

// restore implements torture.Config.Restore. The new cluster and its backup get a folder of their own.
func (s *site) restore(ctx context.Context, c *torture.Config, backup io.Reader) error {
	dir, err := os.MkdirTemp(s.dir, "restored-")
	if err != nil {
		return err
	}
	file := filepath.Join(dir, "origin.backup")
	if err := cli.WriteFile(file, func(w io.Writer) error {
		_, err := io.Copy(w, backup)
		return err
	}); err != nil {
		return err
	}
	if s.form == "" {
		s.local, err = s.local.Restored(ctx, dir, file)
	} else {
		err = s.beginMachines(ctx, dir, file, c.Processes)
	}
	if err != nil {
		return err
	}
	return s.prepare(c)
}

// close removes the network. The processes must have ended.
func (s *site) close() {
	if s.namespaces != nil {
		s.namespaces.Close()
	}
	for _, proxies := range s.proxies {
		proxies.Close()
	}
}

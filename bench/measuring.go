package bench

import (
	"bytes"
	"context"
	"fmt"
	"runtime/pprof"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
)

// load begins to broadcast at those of the processes that are here. A client broadcasts for all of them.
func (c *child) load(asked request) error {
	at := asked.At
	begin := func(m *member, i int) {
		m.load = newLoad(m.Member, newSource(c.setting, at, i, asked.Shares, asked.Seed, c.payload))
		m.load.aligned = asked.Aligned
		if p, ok := m.Member.(*paxonMember); ok {
			p.watch(m.load)
		}
		c.loads.Go(func() error { return m.load.run(c.ctx) })
	}
	if len(c.broadcasters()) > 0 {
		return fmt.Errorf("request %q: expected it once", doLoad)
	}
	if c.opened.Gates != nil {
		for i, id := range at {
			gates := c.opened.Gates
			if near := c.opened.Reach[id]; near != nil {
				gates = near
			}
			to, err := newClient(c.ctx, gates, id, c.setting, c.manner())
			if err != nil {
				return err
			}
			m := &member{Member: to, id: id}
			c.members = append(c.members, m)
			begin(m, i)
		}
		return nil
	}
	for _, m := range c.members {
		if i := slices.Index(at, m.id); i >= 0 {
			begin(m, i)
		}
	}
	return nil
}

// manner is that of the clients. Without a fault they go to the leader, and wait for it for ever.
func (c *child) manner() manner {
	if c.setting.Fault == "" || c.opened.Forwards {
		return manner{stays: c.opened.Forwards}
	}
	return manner{patience: c.opened.answerTime()}
}

// broadcasters are the loads that there are.
func (c *child) broadcasters() (all []*load) {
	for _, m := range c.members {
		if m.load != nil {
			all = append(all, m.load)
		}
	}
	return all
}

// eachLoad takes a step at all loads side by side, because each waits for answers of its own.
func (c *child) eachLoad(step func(*load, context.Context) error) error {
	var all errgroup.Group
	for _, l := range c.broadcasters() {
		all.Go(func() error { return step(l, c.ctx) })
	}
	return all.Wait()
}

// begin begins to measure.
func (c *child) begin(profile bool, slice time.Duration) (reply, error) {
	if profile && c.profile == nil {
		c.profile = &bytes.Buffer{}
		if err := pprof.StartCPUProfile(c.profile); err != nil {
			return reply{}, err
		}
	}
	u, err := c.used()
	for _, l := range c.broadcasters() {
		l.begin(slice)
	}
	return reply{Used: u}, err
}

// count tells what was measured until now. With answered, each load first waits for a burst of answers.
func (c *child) count(answered bool) (r reply, err error) {
	if answered {
		if err := c.eachLoad((*load).awaitBurst); err != nil {
			return r, err
		}
	}
	for _, l := range c.broadcasters() {
		r.Counted += l.count()
	}
	r.Used, err = c.used()
	return r, err
}

// end ends the measurement.
func (c *child) end() (r reply, err error) {
	if err := c.eachLoad((*load).end); err != nil {
		return r, err
	}
	r.Used, err = c.used()
	r.Profile = c.endProfile()
	return r, err
}

func (c *child) endProfile() []byte {
	if c.profile == nil {
		return nil
	}
	pprof.StopCPUProfile()
	profile := c.profile.Bytes()
	c.profile = nil
	return profile
}

// used is what this process and its members have used.
func (c *child) used() (usage, error) {
	u, err := used()
	if err != nil {
		return u, err
	}
	for _, m := range c.members {
		if err := m.account(&u); err != nil {
			return u, err
		}
	}
	return u, nil
}

// stop ends all loads, and tells what they have measured.
func (c *child) stop(gaveUp bool) (r reply, err error) {
	for _, l := range c.broadcasters() {
		l.stop()
	}
	if !gaveUp {
		if err := c.loads.Wait(); err != nil {
			return r, err
		}
	}
	for _, l := range c.broadcasters() {
		result, err := l.result()
		if err != nil {
			return r, err
		}
		r.Loads = append(r.Loads, result)
	}
	r.Used, err = used()
	return r, err
}

// settle waits until all members have applied everything.
func (c *child) settle(given uint64) (r reply, err error) {
	for _, m := range c.members {
		if m.applied == nil {
			continue
		}
		settled, err := m.settle(c.ctx, given)
		if err != nil {
			return r, err
		}
		r.Settled = append(r.Settled, settled)
	}
	return r, nil
}

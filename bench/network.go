package bench

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"paxon/internal/tooling/links"
	"paxon/node"
	"paxon/node/disks"
	"paxon/process"
	"paxon/seasons"
)

// open opens all processes of the cluster, and the client if there is one. With again, they are opened on
// what they have.
func (c *cluster) open(ctx context.Context, dir string, again bool) ([]reply, error) {
	open, err := c.prepare(ctx, dir, again)
	if err != nil {
		return nil, err
	}
	c.opened = open
	replies, err := askEach(ctx, "processes", 0, c.alive(), func(r *remote) request {
		open := open
		open.Nodes, open.Dir = r.nodes, r.dir
		if c.client != nil {
			open.Gate = r.machine.host()
		}
		return request{Do: doOpen, Open: &open}
	})
	if err == nil && c.client != nil {
		err = c.openClient(ctx, open, replies)
	}
	return replies, err
}

// disjoint asks the children for free addresses until no two have found the same. Each looks by itself.
func disjoint(ask func() ([]reply, error)) ([]reply, error) {
	for try := 1; ; try++ {
		replies, err := ask()
		var all []string
		for _, r := range replies {
			all = append(all, r.Addresses...)
		}
		if err != nil || len(slices.Compact(slices.Sorted(slices.Values(all)))) == len(all) {
			return replies, err
		}
		if try == startTries {
			return nil, fmt.Errorf("the free addresses %v: expected none twice; free some ports", all)
		}
	}
}

// prepare finds addresses for all processes, and makes links and disks if the measurement needs them.
func (c *cluster) prepare(ctx context.Context, dir string, again bool) (open openRequest, err error) {
	r := c.run
	open = openRequest{
		Setting: c.setting, Again: again, Suspicion: r.Suspicion, Repeats: r.Kill != nil || r.faulty(),
		RoundTrip: r.tripOfMembers(c.setting.Processes), Prepare: r.storage(c.setting) == TunedStorage,
		MayLie: r.Lie != nil, Peers: make([]string, c.setting.Processes),
	}
	each := 1
	if r.faulty() { // A gate keeps its address over a restart.
		each = 2
	}
	reserved, err := disjoint(func() ([]reply, error) {
		return askEach(ctx, "addresses", 0, c.alive(), func(r *remote) request {
			return request{Do: doReserve, Host: r.machine.host(), Count: each * len(r.nodes)}
		})
	})
	if err != nil {
		return open, err
	}
	for i, child := range c.children {
		for j, id := range child.nodes {
			open.Peers[memberOf(id)] = reserved[i].Addresses[j]
		}
		open.GatesAt = append(open.GatesAt, reserved[i].Addresses[len(child.nodes):]...)
	}
	if open.Credentials, err = makeCredentials(dir, c.setting); err != nil {
		return open, err
	}
	if open.Memory, err = shareMemory(dir, c.setting, r.variant(c.setting), again); err != nil {
		return open, err
	}
	if open.Disks, err = shareDisks(dir, r.variant(c.setting), again); err != nil {
		return open, err
	}
	if r.RoundTrip == nil && c.setting.Fault != Drop && c.setting.Bandwidth == 0 {
		return open, nil
	}
	c.links = links.New()
	open.Reach = map[process.ID][]string{}
	for from := range open.Peers {
		if c.setting.Bandwidth > 0 {
			c.links.Limit(from, c.setting.Bandwidth)
		}
		if open.Reach[idOf(from)], err = c.delayed(from, from, open.Peers); err != nil {
			return open, err
		}
	}
	return open, nil
}

// tripOfHosts stands for the round trip between machines, which is not measured. Any round trip gives the
// other systems their deep pipelines, and this one is too short to change a time-out.
const tripOfHosts = time.Millisecond

// tripOfMembers is Setup.RoundTrip for a cluster of so many processes.
func (c Config) tripOfMembers(processes int) time.Duration {
	if len(c.Machines) > 0 {
		return max(tripOfHosts, c.longest(processes))
	}
	return c.longest(processes)
}

// longest is the longest round trip between two of so many processes.
func (c Config) longest(processes int) (longest time.Duration) {
	if c.RoundTrip == nil {
		return 0
	}
	for a := range processes {
		for b := range a {
			longest = max(longest, c.RoundTrip(a, b))
		}
	}
	return longest
}

// theClient is the number of the client on the links.
const theClient = -1

// clientPlace is the place of the client for Config.RoundTrip.
func (c *cluster) clientPlace() int {
	if c.setting.Fault != "" && !c.run.Client {
		return c.setting.Processes - 1
	}
	return c.run.LoadPlace
}

// clientTrip is the longest round trip between the client and a process.
func (c *cluster) clientTrip() (longest time.Duration) {
	if c.run.RoundTrip == nil {
		return 0
	}
	for to := range c.setting.Processes {
		longest = max(longest, c.run.RoundTrip(c.clientPlace(), to))
	}
	return longest
}

// delayed returns the addresses at which a process, or theClient, reaches others from a place, over links
// with delays.
func (c *cluster) delayed(from, place int, addresses []string) ([]string, error) {
	reach := slices.Clone(addresses)
	for to := range addresses {
		if to == from {
			continue
		}
		var delay time.Duration
		if c.run.RoundTrip != nil {
			delay = c.run.RoundTrip(place, to) / 2
		}
		var err error
		if reach[to], err = c.links.Add(from, to, addresses[to], delay); err != nil {
			return nil, err
		}
	}
	return reach, nil
}

// openClient tells the client the gates of all members.
func (c *cluster) openClient(ctx context.Context, open openRequest, replies []reply) error {
	gates := make([]string, c.setting.Processes)
	for i, child := range c.children {
		for j, id := range child.nodes {
			gates[memberOf(id)] = replies[i].Addresses[j]
		}
	}
	var err error
	open.Reach = map[process.ID][]string{}
	if c.run.Kill != nil && !c.run.Client && c.run.RoundTrip != nil { // Each load is beside its process.
		for place := range gates {
			if open.Reach[idOf(place)], err = c.delayed(theClient, place, gates); err != nil {
				return err
			}
		}
	} else if c.links != nil {
		if gates, err = c.delayed(theClient, c.clientPlace(), gates); err != nil {
			return err
		}
	}
	c.forwards = replies[0].Forwards
	open.Forwards = c.forwards
	open.RoundTrip = max(open.RoundTrip, c.clientTrip()) // Its patience must cover its own way.
	open.Gates, open.Peers, open.Disks, open.Credentials = gates, nil, nil, nil
	_, err = askOne(ctx, "the load", c.client, request{Do: doOpen, Open: &open})
	return err
}

// sharedDisks is how many directories stand for the shared disks of a variant that has them.
const sharedDisks = 3

// shareDisks makes the shared disks of a variant that has them, unless they are there already.
func shareDisks(dir string, v seasons.Variant, again bool) ([]string, error) {
	if !v.Disks || v.Memory {
		return nil, nil
	}
	paths := make([]string, sharedDisks)
	for i := range paths {
		paths[i] = filepath.Join(dir, fmt.Sprintf("disk%d", i+1))
	}
	if again {
		return paths, nil
	}
	return paths, disks.Format(benchCluster, paths)
}

// shareMemory makes the segment of a variant that assumes shared memory, unless it is there already.
func shareMemory(dir string, s Setting, v seasons.Variant, again bool) (_ string, err error) {
	if !v.Rows && !v.Memory {
		return "", nil
	}
	options := s.options(0, suspicion)
	c := node.Config{
		Cluster: benchCluster, Process: 1, Composition: &v, Options: &options,
		Memory: filepath.Join(dir, "memory"), Peers: map[process.ID]string{},
	}
	for member := range s.Processes {
		c.Peers[idOf(member)] = ""
	}
	if !again {
		_, err = c.FormatMemory(1, 0)
	}
	return c.Memory, err
}

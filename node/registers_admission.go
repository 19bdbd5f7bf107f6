package node

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"paxon/caspaxos"
	"paxon/node/link"
	"paxon/process"
	"paxon/seasons"
)

// kvMembers is the command that changes the members of Registers.
const kvMembers = "paxon kv members"

// greet gives the links the rules that Registers share with a Node: recognize, heed and admitLater. The
// differences follow from what a configuration of CASPaxos lacks:
//
//   - It has no directories, so greetings pass on those of the voters. A non-voter's may still be corrected.
//   - It retires no number. A removed process runs on, and may be added again.
//   - It has no founders, and released stores run with different Peers. So those are not compared.
func (r *Registers) greet(c *link.Config, variant seasons.Variant) {
	r.recognize(c, variant, "", func(p process.ID) string { return replaceBy(kvMembers, p) })
	introduce, judge := c.Introduce, c.Judge
	c.Introduce = func(to process.ID) link.Introduction {
		i, latest := introduce(to), r.newest()
		if latest.Epoch > 1 {
			named, known := ascending(slices.Concat(latest.Members(), latest.Target)), r.directories()
			i.Directories = &map[process.ID]string{}
			for _, p := range named[:min(len(named), MaxProcesses)] {
				if p == to || slices.Contains(latest.Acceptors(), p) {
					(*i.Directories)[p] = known[p][:min(len(known[p]), maxDirectory)]
				}
			}
			i.Invites = slices.Contains(named, to) && !slices.Contains(latest.Acceptors(), to)
		}
		i.Epoch, i.Address = latest.Epoch, r.config.Peers[r.id]
		for _, a := range latest.Addresses {
			if a.Process == r.id {
				i.Address = a.At
			}
		}
		return i
	}
	c.Judge = func(p process.ID, i link.Introduction) error {
		err := judge(p, i)
		for q, directory := range toldDirectories(i) {
			if known, _ := r.storage.Seen(q); err == nil && known == "" && q != r.id {
				_, err = r.storage.Recognize(q, directory)
			}
		}
		return err
	}
	c.Admit = func(p process.ID, i link.Introduction) error { return r.admitLater(r, kvMembers, p, i) }
	c.Disowned = func(err *link.RefusedError) {
		r.inbox.post(func() {
			if !r.links.Stats().Peers[err.Peer].Left { // Its address may belong to a second cluster.
				r.heed(r.config.founding(), err, r.loop.parts.Copies() > 0)
			}
		})
	}
}

// unearned says why this process refuses the vote of an epoch, and what to do. The advice is not to bring
// the lost directory back, because a peer that has met this one refuses any other.
func (r *Registers) unearned(epoch uint64) error {
	return &StalledError{fmt.Sprintf("%v does not vote: epoch %d makes it a voter, but its directory %s has "+
		"not finished the copy of the registers: expected the directory on which it was added: start all "+
		"other members, and %s; if they are no quorum without it, restore a backup",
		r.id, epoch, r.config.Dir, replaceBy(kvMembers, r.id))}
}

// newest returns the newest configuration to a greeting, once the stored one is read.
func (r *Registers) newest() *caspaxos.Configuration {
	<-r.built
	return r.latest.Load()
}

// maxDirectory exceeds the length of a directory's name. MaxProcesses of them fit into a greeting.
const maxDirectory = 48

// toldDirectories returns those of a greeting that can be real.
func toldDirectories(i link.Introduction) map[process.ID]string {
	if i.Directories == nil || len(*i.Directories) > MaxProcesses {
		return nil
	}
	maps.DeleteFunc(*i.Directories, func(p process.ID, name string) bool {
		return p == 0 || p > MaxID || name == "" || len(name) >= maxDirectory
	})
	return *i.Directories
}

// trails demands more than a later epoch, because the parts adopt any later configuration. The stranger must
// invite this newcomer, or share a known directory. Neither holds beside a leftover, or for an emptied voter.
func (r *Registers) trails(i link.Introduction) bool {
	epoch, told := r.newest().Epoch, toldDirectories(i)
	related := i.Invites && r.config.Join && epoch == 1
	for p, directory := range r.directories() {
		related = related || told[p] == directory
	}
	return related && i.Epoch > epoch
}

func (r *Registers) welcome(p process.ID, address string) {
	r.loop.book[p] = cmp.Or(r.loop.book[p], r.config.Addresses[p], address)
	r.loop.network.add(p)
	r.links.Add(p, r.loop.book[p])
}

package walk

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"paxon/caspaxos"
	"paxon/internal/items"
	"paxon/kv"
	"paxon/node/backup"
	"paxon/process"
)

func quorate(c caspaxos.Configuration, ids []process.ID) bool {
	return c.Prepare.Enough(ids) && c.Accept.Enough(ids)
}

// around returns the able processes that one reaches, and the newest configuration that they know.
func (s *shop) around(p *post) (reached []process.ID, newest caspaxos.Configuration) {
	reached = s.those(func(q *post) bool { return q.able() && !s.cuts[[2]process.ID{p.id, q.id}] })
	for _, id := range reached {
		if c := s.post(id).known; c.Epoch > newest.Epoch {
			newest = c
		}
	}
	return reached, newest
}

// owes reports whether a process must serve: it proposes, and reaches a quorum.
func (s *shop) owes(p *post) bool {
	reached, c := s.around(p)
	return p.able() && slices.Contains(c.Proposers, p.id) && quorate(c, reached)
}

// calm reports whether the cluster is judged, and has neither a fault nor a change.
func (s *shop) calm() bool {
	unable := func(id process.ID) bool { return !s.post(id).able() }
	return s.steady() && len(s.cuts) == 0 && !s.throttled && !slices.ContainsFunc(s.now.Members(), unable)
}

func (s *shop) steady() bool { return s.settled && len(s.now.Target) == 0 }

// eventually waits until a check passes. Thin links and slow disks get the time for a change of members
// besides.
func (k *keeper) eventually(p Property, pause time.Duration, check func() error) {
	wait := patience/2 + k.Thin.Time(4*k.scanBytes()) + k.rewriteTime()
	for begun := time.Now(); ; time.Sleep(pause) {
		k.look()
		err := check()
		if err == nil {
			return
		} else if time.Since(begun) > wait {
			k.must(p, err, "after %v", wait.Round(time.Second))
		}
	}
}

// judge waits until the cluster has done all that it owes.
func (k *keeper) judge() {
	k.eventually(Ends, heartbeat, k.unfinished)
	for _, p := range k.posts {
		k.eventually(Serves, heartbeat, func() error { return k.probe(p) })
		k.eventually(Ready, heartbeat, func() error {
			switch {
			case k.owes(p):
				return k.unready(p)
			case p.runs() && p.paused == nil && k.unready(p) == nil && k.append(p) != nil:
				return fmt.Errorf("%v is ready, and answers no write", p.id)
			}
			return nil
		})
	}
	k.must(Continues, k.numbers.look(), "a restored cluster")
	if k.settled = true; k.steady() && !slices.Equal(k.now.Acceptors(), k.goal) {
		k.must(AsAsked, fmt.Errorf("expected %v", k.goal), "the acceptors are %v", k.now.Acceptors())
	}
}

func (k *keeper) unready(p *post) error {
	ctx, cancel := k.within(commandTime)
	defer cancel()
	if err := p.Ready(ctx); err != nil {
		return fmt.Errorf("%v is not ready: %w", p.id, err)
	}
	return nil
}

// unfinished returns an error while a change of members goes on that has all the processes that it needs.
// A cut may part the driver from a newcomer, so nothing is due then.
func (k *keeper) unfinished() error {
	able, c := k.around(&post{})
	awaited := func(id process.ID) bool {
		return !k.post(id).able() && !slices.Contains(c.Prepare.Members(), id)
	}
	if len(c.Target) == 0 || len(k.cuts) > 0 || slices.ContainsFunc(c.Target, awaited) || !quorate(c, able) ||
		!c.FormerPrepare.Blocks(able) || !c.FormerAccept.Blocks(able) || k.those(k.owes) == nil {
		return nil
	}
	k.repeat()
	return fmt.Errorf("%v have not become the members", c.Target)
}

// probe writes and reads at a process that owes service, and judges OW1.
func (k *keeper) probe(p *post) error {
	if !k.owes(p) {
		return nil
	}
	if err := k.append(p); err != nil {
		return err
	}
	list, err := k.change(p, listKey, nil)
	if err != nil {
		return err
	}
	k.must(OneOrder, k.ledger.compare(p.id.String(), listed(strings.Fields(list))), "in the shared key")
	key := k.newValue()
	if old := fmt.Sprint("v", k.names/2); k.cold[old] != "" {
		return k.put(p, old, "")
	}
	return k.put(p, key, key)
}

// backup takes a backup at a process, and judges OW1 for all keys.
func (k *keeper) backup(p *post) {
	ctx, cancel := k.within(patience + k.Thin.Time(4*k.scanBytes()))
	defer cancel()
	b, found := &stock{cold: maps.Clone(k.cold)}, map[string]string{}
	k.must(Ends, items.Each(ctx, p.Registers, func(key string, item kv.Item) error {
		b.items = append(b.items, backup.Item{Key: key, Version: item.Version, Value: item.Value})
		found[key] = string(item.Value)
		return nil
	}), "%v gives no backup", p.id)
	for key, value := range k.cold {
		if found[key] != value {
			k.must(OneOrder, fmt.Errorf("expected %.20q", value), "%v has %.20q at %s", p.id, found[key], key)
		}
	}
	b.list = listed(strings.Fields(found[listKey]))
	k.must(OneOrder, k.ledger.compare("the backup", b.list), "in the shared key")
	k.saved = b
}

// scanBytes is what a rewrite of all keys sends: each value comes from each other acceptor, and goes there.
func (s *shop) scanBytes() (bytes int) {
	for _, value := range s.cold {
		bytes += 2 * len(value) * max(len(s.now.Acceptors())-1, 1)
	}
	return bytes
}

func (s *shop) sent() (bytes int) {
	for _, p := range s.posts {
		up, _ := s.cluster.Carried(p.id)
		bytes += int(up)
	}
	return bytes
}

// heal ends all faults, and judges the cluster and all its keys for the last time.
func (k *keeper) heal() {
	k.mend()
	k.limit(0)
	for _, id := range k.those(func(p *post) bool { return p.keeps() && !p.runs() }) {
		k.cluster.Start(id)
	}
	k.judge()
	serving := k.those(k.owes)
	if serving == nil || !k.steady() {
		k.must(Serves, errors.New("they are no quorum"), "all processes with a directory run")
	}
	k.backup(k.post(serving[len(serving)-1]))
}

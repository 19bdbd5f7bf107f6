package walk

import (
	"cmp"
	"fmt"
	"strings"
	"sync"
	"time"

	"paxon/internal/tooling/bandwidth"
	"paxon/internal/wait"
	"paxon/kv"
	"paxon/kv/registers"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

const (
	// commandTime is the store's default of commandTimeout.
	commandTime = 2 * time.Second
	// hoardTime is how long the values of a Flood fill a thin link. Two copies outlast a backup's time-out.
	hoardTime = 6 * time.Second
)

// change changes a key within commandTime, or reads it if f is nil. An empty value stands for none.
func (k *keeper) change(p *post, key string, f func(old string) string) (string, error) {
	ctx, cancel := k.within(commandTime)
	defer cancel()
	what, next := "write", func(old kv.Item) (kv.Item, any) {
		value := f(string(old.Value))
		return kv.Item{Exists: value != "", Value: []byte(value)}, nil
	}
	if f == nil {
		what, next = "read", nil
	}
	item, _, err := registers.New(p.Registers).Begin(ctx, key, next)()
	if err != nil {
		return "", fmt.Errorf("%v answers no %s in %v: %w", p.id, what, commandTime, err)
	}
	if f != nil && item.Exists {
		k.numbers.see("version", item.Version)
	}
	return string(item.Value), nil
}

func (k *keeper) newValue() string {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.names++
	return fmt.Sprint("v", k.names)
}

// append appends a new value to the shared key. It is safe for concurrent use.
func (k *keeper) append(p *post) error {
	value := k.newValue()
	list, err := k.change(p, listKey, func(old string) string { return old + " " + value })
	if err == nil {
		k.mu.Lock()
		defer k.mu.Unlock()
		k.ledger.acknowledge(tob.Position{Instance: register.Instance(strings.Count(list, " "))}, value)
	}
	return err
}

// put writes or deletes a cold key. After an error, the key may have either value.
func (k *keeper) put(p *post, key, value string) error {
	delete(k.cold, key)
	_, err := k.change(p, key, func(string) string { return value })
	if err == nil {
		k.cold[key] = value
	}
	return err
}

// flood stores long values. The links have no limit meanwhile, which saves real time.
func (k *keeper) flood(p *post, size int) {
	k.limit(0)
	for range int(k.Thin.Bytes()*hoardTime.Seconds()) / size {
		key := "long " + k.newValue()
		k.must(Serves, k.put(p, key, key+strings.Repeat(".", size-len(key))), "in a flood")
	}
	time.Sleep(glance)
	k.limit(k.Thin)
}

func (k *keeper) limit(rate bandwidth.Rate) {
	for _, id := range k.cluster.Processes() {
		if k.Thin > 0 {
			k.cluster.Limit(id, int64(rate), int64(rate))
		}
	}
}

// beside does some work while a client at each of some processes repeats a command until its first error. It
// returns one of these errors.
func (k *keeper) beside(at []process.ID, pause time.Duration, command func(*post) error, work func()) error {
	errs := make([]error, len(at))
	func() {
		var clients sync.WaitGroup
		defer clients.Wait()
		ctx, cancel := k.within(time.Hour)
		defer cancel()
		for i, id := range at {
			p := *k.post(id) // The work may end the process.
			clients.Go(func() {
				for errs[i] == nil && wait.For(ctx, pause) == nil {
					errs[i] = command(&p)
				}
			})
		}
		work()
	}()
	return cmp.Or(errs...)
}

// unhindered judges OW12 and OW15 during some work in a calm cluster. Each process but one that leaves has a
// client with a key of its own.
func (k *keeper) unhindered(leaving process.ID, work func()) {
	at := k.those(func(p *post) bool { return k.calm() && k.owes(p) && p.id != leaving })
	write := func(p *post) error {
		value := k.newValue()
		_, err := k.change(p, p.id.String(), func(string) string { return value })
		return err
	}
	k.must(Ready, k.beside(at, heartbeat, k.unready, func() {
		k.must(Unhindered, k.beside(at, heartbeat, write, work), "at a key of its own")
	}), "without a fault")
}

// contend judges OW17. One process reads the shared key, and all others that serve write it.
func (k *keeper) contend(reader process.ID, pause time.Duration) {
	command := func(p *post) error {
		if p.id != reader {
			return k.append(p)
		}
		_, err := k.change(p, listKey, nil)
		return err
	}
	lasts := func() { time.Sleep(commandTime * 3 / 2) }
	k.must(Fair, k.beside(k.those(k.owes), pause, command, lasts), "at the shared key")
}

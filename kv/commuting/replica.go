package commuting

import (
	"maps"
	"strings"
	"sync"

	"paxon/kv"
	"paxon/machine"
)

// replica is the items at one process. Its delivered items are a machine.Machine.
type replica struct {
	mu sync.Mutex
	// delivered changes only in Apply and Restore, so Snapshot reads it without the lock.
	delivered map[string]kv.Item
	// ahead has the items of stable commands that Apply has not reached yet. Their versions are higher.
	ahead    map[string]kv.Item
	existing int
	see      func(key string, item kv.Item) // Nil before Watch.
	// callers wait for their commands, by id. Each gets the item that its command has found.
	callers map[uint64]chan<- kv.Item
}

func newReplica() *replica {
	return &replica{
		delivered: map[string]kv.Item{}, ahead: map[string]kv.Item{}, callers: map[uint64]chan<- kv.Item{},
	}
}

// stable applies a stable command. The replica must have all commands that precede it. A command that Apply
// has had before changes nothing, because its key is beyond the expected version by then.
func (r *replica) stable(c command) {
	r.mu.Lock()
	defer r.mu.Unlock()
	found := r.newest(c.key)
	if c.writes() && found.Version == c.expected {
		key, item := strings.Clone(c.key), c.item()
		r.advance(key, found, item)
		r.ahead[key] = item
	}
	r.answer(c.id, found)
}

// Apply implements machine.Machine. A write that takes effect has its kind as the result.
func (r *replica) Apply(delivered machine.Command) (result []byte) {
	c := decode(string(delivered.Bytes))
	r.mu.Lock()
	defer r.mu.Unlock()
	found := r.delivered[c.key]
	r.answer(c.id, found)
	if !c.writes() || found.Version != c.expected {
		return nil
	}
	key, item := strings.Clone(c.key), r.ahead[c.key]
	if item.Version != c.version {
		item = c.item()
	}
	r.overtake(key, item)
	r.delivered[key] = item
	return []byte{c.kind}
}

// overtake precedes the change of a delivered item. It ends the key's lead if the item has caught up.
func (r *replica) overtake(key string, item kv.Item) {
	newest := r.newest(key)
	if item.Version >= newest.Version {
		delete(r.ahead, key)
	}
	if item.Version > newest.Version {
		r.advance(key, newest, item)
	}
}

// advance notes that the newest item of a key changes.
func (r *replica) advance(key string, from, to kv.Item) {
	if from.Exists {
		r.existing--
	}
	if to.Exists {
		r.existing++
	}
	if r.see != nil {
		r.see(key, to)
	}
}

func (r *replica) newest(key string) kv.Item {
	if item, leads := r.ahead[key]; leads {
		return item
	}
	return r.delivered[key]
}

// answer ends the wait for a command, if there is one.
func (r *replica) answer(id uint64, found kv.Item) {
	if caller, waits := r.callers[id]; waits {
		delete(r.callers, id)
		caller <- found
	}
}

// expect returns the channel for the item that a command will find, and a function that ends the wait.
func (r *replica) expect(id uint64) (found <-chan kv.Item, cancel func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c := make(chan kv.Item, 1)
	r.callers[id] = c
	return c, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		delete(r.callers, id)
	}
}

// item is the local item of a key, which may be out of date.
func (r *replica) item(key string) kv.Item {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.newest(key)
}

// each yields the newest item of each key. The caller holds the lock.
func (r *replica) each(yield func(string, kv.Item) bool) {
	for key, item := range r.delivered {
		if _, leads := r.ahead[key]; !leads && !yield(key, item) {
			return
		}
	}
	maps.All(r.ahead)(yield)
}

// all is a copy of the newest items.
func (r *replica) all() map[string]kv.Item {
	r.mu.Lock()
	defer r.mu.Unlock()
	items := maps.Clone(r.delivered)
	maps.Copy(items, r.ahead)
	return items
}

// keys is the keys that exist, in any order.
func (r *replica) keys() (keys []string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for key, item := range r.each {
		if item.Exists {
			keys = append(keys, key)
		}
	}
	return keys
}

// highest is the highest version of any key.
func (r *replica) highest() (version uint64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, item := range r.each {
		version = max(version, item.Version)
	}
	return version
}

func (r *replica) count() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.existing
}

func (r *replica) watch(see func(key string, item kv.Item)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.see = see
	for key, item := range r.each {
		see(key, item)
	}
}

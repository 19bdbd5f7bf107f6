package walk

import (
	"fmt"
	"maps"
	"sync"
	"time"
)

// Continues is the property of a Restore.
const Continues Property = "OW26 Continues"

// numbers is what the clusters of a walk have counted to, by the kind of number. It is safe for concurrent
// use.
type numbers struct {
	mu      sync.Mutex
	highest map[string]uint64
	earlier map[string]uint64 // The highest before the last restore.
	reused  error
}

// see judges a number that the present cluster has given out.
func (n *numbers) see(kind string, number uint64) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if earlier, given := n.earlier[kind]; given && number <= earlier {
		n.reused = fmt.Errorf("the %s %d: expected more than %d, which an earlier cluster has given out",
			kind, number, earlier)
	}
	if n.highest == nil {
		n.highest = map[string]uint64{}
	}
	n.highest[kind] = max(n.highest[kind], number)
}

// restored notes that a cluster has ended, and that the next one begins on a backup. That takes time,
// which in a cluster of one process may not have passed otherwise.
func (n *numbers) restored() {
	time.Sleep(time.Second)
	n.mu.Lock()
	defer n.mu.Unlock()
	n.earlier = maps.Clone(n.highest)
}

// look returns an error if a number was not above those of all earlier clusters.
func (n *numbers) look() error {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.reused
}

package machine

// A replica applies its history to a machine that it takes for empty. This file refuses the machines that can
// be seen to have those commands already.

import (
	"fmt"
	"runtime"
	"sync"
	"weak"

	"paxon/internal/owner"
	"paxon/machine/internal/shape"
)

// checkWrapper refuses a machine that holds a Durable one, and is not Durable itself.
func checkWrapper(m Machine) error {
	hidden := shape.Hidden[Machine, Durable](m)
	if hidden == nil {
		return nil
	}
	return fmt.Errorf("machine: a %T holds a %v, which is Durable, but is not Durable itself, so each start "+
		"would apply the history to that database again: let the wrapper embed machine.Durable; if the "+
		"replica has run with this wrapper, keep its directory, and start it on an empty database: see "+
		`"A state on disk" in docs/machines.md`, m, hidden)
}

// openedEmpty has an opening for each map that was empty at an Open, until the map is collected.
var openedEmpty sync.Map //nolint:gochecknoglobals // A machine outlives its replicas.

type opening struct {
	entries weak.Pointer[byte]
	by      owner.Owner
}

// checkReused refuses a map that this process has filled before, unless a Restore replaces its entries. A map
// that its program has reset has the same address, so only the length tells the two apart.
func (h *host) checkReused(m Machine, replays bool) error {
	entries, onlyMap := shape.OnlyMap(m)
	if _, durable := m.(Durable); durable || !onlyMap || !replays {
		return nil
	}
	address := (*byte)(entries.UnsafePointer())
	key := opening{weak.Make(address), h.owner()}
	_, known := openedEmpty.Load(key)
	if known && entries.Len() > 0 {
		return fmt.Errorf("machine: this %T was opened before, and still has its entries, so the history "+
			"would be applied twice: pass a new value, or clear this one; the directory is intact", m)
	}
	if !known && entries.Len() == 0 {
		openedEmpty.Store(key, nil)
		runtime.AddCleanup(address, func(key opening) { openedEmpty.Delete(key) }, key)
	}
	return nil
}

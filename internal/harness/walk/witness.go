package walk

import (
	"fmt"
	"hash/crc32"
	"sync"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// lossWindow is the time before a crash whose deliveries a directory may lack.
const lossWindow = time.Second

// witness sees all deliveries of one cluster. It knows the true order, and what each directory owes to a
// backup. It is safe for concurrent use.
type witness struct {
	mu       sync.Mutex
	order    map[register.Instance][]string // The messages of each delivered instance, see messagesOf.
	next     register.Instance              // No process has delivered this instance.
	accounts map[process.ID]*account
}

// debt is what a directory must have: all instances below each of two bounds.
type debt struct {
	aged  register.Instance // They were delivered before the last second of a run, or before an orderly stop.
	voted register.Instance // They were delivered before a durable vote.
}

// account is the deliveries of one process, over all its starts.
type account struct {
	debt
	next   register.Instance // The present run has delivered all below.
	recent []progress        // These deliveries of the present run are not yet part of the debt.
	// written returns the bytes that a slow disk has written. It is nil while the disk has no rate.
	written func() int64
}

// progress says that a process had delivered all instances below next at a time.
type progress struct {
	next    register.Instance
	at      time.Time
	written int64 // Of a slow disk, by that time.
}

func newWitness() *witness {
	return &witness{order: map[register.Instance][]string{}, accounts: map[process.ID]*account{}}
}

// messagesOf names the messages of a batch by client, sequence and checksum.
func messagesOf(batch tob.Scanner) (names []string) {
	for batch.Next() {
		m := batch.Message()
		names = append(names, fmt.Sprintf("%v/%d:%08x", m.Client, m.Sequence, crc32.ChecksumIEEE(m.Payload)))
	}
	return names
}

// account returns that of a process. The caller holds the mutex.
func (w *witness) account(id process.ID) *account {
	if w.accounts[id] == nil {
		w.accounts[id] = &account{}
	}
	return w.accounts[id]
}

// deliver notes a delivery. OW1 judges whether all processes deliver the same.
func (w *witness) deliver(id process.ID, in register.Instance, messages []string) {
	w.reach(id, in+1)
	w.mu.Lock()
	defer w.mu.Unlock()
	if _, seen := w.order[in]; !seen {
		w.order[in] = messages
	}
}

// reach notes the end of the history of a process. A start and a snapshot move it without a delivery.
func (w *witness) reach(id process.ID, next register.Instance) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.next = max(w.next, next)
	if a := w.account(id); next > a.next {
		a.next = next
		a.recent = append(a.recent, a.stamp(next))
	}
}

// reached returns the first instance that a process has not delivered in its present run.
func (w *witness) reached(id process.ID) register.Instance {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.account(id).next
}

// undelivered returns the first instance that no process has delivered.
func (w *witness) undelivered() register.Instance {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.next
}

// vote notes that a process has made a vote durable after it had delivered all instances below next.
func (w *witness) vote(id process.ID, next register.Instance) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	a.voted = max(a.voted, next)
}

// pace notes that a disk has a rate from now on, or none if written is nil. The second of each recent
// delivery begins anew if the disk is slow, or was.
func (w *witness) pace(id process.ID, written func() int64) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	if a.written == nil && written == nil {
		return
	}
	a.age()
	a.written = written
	a.restamp()
}

// pause notes that the event loop of a process stands still, until the result is called. A slow disk gets no
// work meanwhile, so its second begins anew then. Any other disk catches up in no time.
func (w *witness) pause(id process.ID) (resume func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	a.age()
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		if a.written != nil {
			a.restamp()
		}
	}
}

// start notes the beginning of a run. The last second of an earlier one may be lost for good.
func (w *witness) start(id process.ID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	a.next = 0
	a.recent = nil
}

// stop notes an orderly stop, which keeps all deliveries.
func (w *witness) stop(id process.ID) {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	a.aged = max(a.aged, a.next)
}

// owed returns the debt of a process that crashes now.
func (w *witness) owed(id process.ID) debt {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := w.account(id)
	a.age()
	return a.debt
}

func (a *account) stamp(next register.Instance) progress {
	p := progress{next: next, at: time.Now()}
	if a.written != nil {
		p.written = a.written()
	}
	return p
}

// restamp lets the second of each recent delivery begin now.
func (a *account) restamp() {
	for i, p := range a.recent {
		a.recent[i] = a.stamp(p.next)
	}
}

// age adds the deliveries to the debt that are over a second old. The time in which a slow disk was busy does
// not count. That is the time of the bytes that it has written since, and of one write that has not ended.
func (a *account) age() {
	for len(a.recent) > 0 {
		p := a.recent[0]
		idle := time.Since(p.at)
		if a.written != nil {
			idle -= diskTime(int(a.written()-p.written)) + restTime
		}
		if idle <= lossWindow {
			return
		}
		a.aged = max(a.aged, p.next)
		a.recent = a.recent[1:]
	}
}

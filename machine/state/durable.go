package state

import (
	"errors"
	"fmt"

	"paxon/register"
)

// A Durable machine stores a mark with the effects of each instance. The replica stores a whole head from
// time to time, after a Sync. So a mark needs only the sessions that were used since, and the mark that
// survives a crash is never older than the stored head. Both together are the head as of the mark.
//
// A mark counts only beside a stored head. Restore replaces that head by the word restoring first, because a
// state that is half restored may have any mark, or none.
const restoring = "restoring"

const (
	// SyncMarkBytes is the size of a mark from which a Sync is due.
	SyncMarkBytes = 64 << 10
	// maxMarkBytes is the size of a mark from which the next instance waits for a Sync.
	maxMarkBytes = 1 << 20
)

// synced is the position of the stored head.
type synced struct {
	next    register.Instance
	entries uint64
}

// openDurable recovers the head of a Durable machine, if it can. It reports whether the machine is empty.
func (a *Applier) openDurable() (empty bool, err error) {
	d, ok := a.machine.(Durable)
	if !ok {
		return true, nil
	}
	var marked []byte
	err = guarded("Open", &a.last, func() (err error) {
		marked, err = d.Open()
		return err
	})
	if err != nil {
		return false, err
	}
	stored, err := a.files.Head()
	switch {
	case errors.Is(err, ErrDamaged):
		a.missing = "the stored head is damaged: " + err.Error()
		return false, nil
	case err != nil:
		return false, err
	case string(stored) == restoring:
		a.missing = "the last Restore was interrupted"
		return false, nil
	}
	var head Head
	if stored != nil {
		if head, err = DecodeHead(stored); err != nil {
			return false, fmt.Errorf("machine: the stored head: %w", err)
		}
	}
	if len(marked) > 0 {
		return false, a.openMark(marked, head)
	}
	if head.Order.Next > a.config.Restores.Start() { // The founding head is stored before the first mark.
		a.missing = fmt.Sprintf("the database is empty, but the stored head is at instance %d",
			head.Order.Next)
	}
	return a.missing == "", nil
}

// openMark adopts a mark if it continues the stored head, which is zero if there is none.
func (a *Applier) openMark(marked []byte, head Head) error {
	mark, err := DecodeHead(marked)
	if err != nil {
		return fmt.Errorf("machine: Open returned no mark of Batch.Mark: %w", err)
	}
	at, stored := mark.Order.Next, head.Order.Next
	if owner := mark.owner(); owner != "" && a.config.CheckOwner != nil {
		if err := a.config.CheckOwner(owner, stored > 0); err != nil {
			return err
		}
	}
	if err := a.knows(mark.Agreed, mark.Last); err != nil {
		return err
	}
	switch {
	case stored == 0:
		a.missing = fmt.Sprintf("the folder of the snapshots has no head for the database at instance %d", at)
	case at < stored:
		a.missing = fmt.Sprintf("the database is at instance %d, and older than the stored head at %d",
			at, stored)
	case mark.Since > head.Entries:
		a.missing = fmt.Sprintf("the stored head is at instance %d, and too old for the database at %d",
			stored, at)
	default:
		complete(&mark, head)
		a.adopt(mark)
	}
	return nil
}

// mark returns the mark as of Next.
func (a *Applier) mark() []byte { return a.head(a.synced.entries).ownedBy(a.config.Owner).Encode() }

// distrustMark prepares a Durable machine for a Restore.
func (a *Applier) distrustMark() error {
	if _, ok := a.machine.(Durable); !ok {
		return nil
	}
	a.synced = synced{}
	return a.files.SetHead([]byte(restoring))
}

// trustMark gives a Durable machine that is restored a mark of its own, and stores the head.
func (a *Applier) trustMark() error {
	if _, ok := a.machine.(Durable); !ok {
		return nil
	}
	a.batch, a.synced.entries = Batch{applier: a}, a.entries
	if err := a.run(); err != nil {
		return err
	}
	return a.syncNow()
}

// syncNow does a whole Sync, if the machine is Durable and has a valid state.
func (a *Applier) syncNow() error {
	if _, ok := a.machine.(Durable); !ok || a.order == nil {
		return nil
	}
	sync, done := a.Sync()
	if err := sync(); err != nil {
		return err
	}
	done()
	return nil
}

// Sync returns a function that makes a Durable machine and its head durable as of Next, which must not be 0.
// That function may run concurrently with Apply and Snapshot. After its success, the caller calls done like a
// method.
func (a *Applier) Sync() (sync func() error, done func()) {
	d, _ := a.machine.(Durable)
	h := a.Head()
	sync = func() error {
		if err := guarded("Sync", &h.Last, d.Sync); err != nil {
			return err
		}
		return a.files.SetHead(h.Encode())
	}
	return sync, func() { a.synced, a.markBytes = synced{h.Order.Next, h.Entries}, 0 }
}

// Full reports whether Apply should wait: for a Sync, so that marks stay bounded, or at a cut for Pass.
func (a *Applier) Full() bool { return a.markBytes >= maxMarkBytes || a.cuts.held }

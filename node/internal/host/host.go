package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/services"
	"paxon/internal/wait"
	"paxon/node/internal/dirguard"
	"paxon/node/internal/founding"
	"paxon/node/internal/loop"
	"paxon/node/link"
	"paxon/node/storage"
	"paxon/process"
	"paxon/retransmit"
	"paxon/tob"
)

// releaseTime is how long Close waits for the event loop, which a failed disk may block for ever.
const releaseTime = 5 * time.Second

// ErrClosed is node.ErrClosed.
var ErrClosed = errors.New("node: the process is closed: send the message to another one, with the same " +
	"client and sequence")

// Host is one process, from its start to its end. It runs until Halt, for the reason that Err returns. After
// that nothing of it runs, and Release unlocks its directory. Its methods are safe for concurrent use.
type Host struct {
	Stopped context.Context // Ends when the process halts. The cause is the reason.
	Ended   chan struct{}   // Closed when the event loop has ended.
	// Release closes all that the process has opened, once it has stopped. Each call gives the same error.
	Release func() error

	// Start sets these, in this order.
	Dir      dirguard.Dir // Its FS refuses changes while the volume is missing: see package mountguard.
	Storage  *storage.Storage
	Loop     *loop.Loop
	Founding *founding.Founding
	Guard    *dirguard.Guard
	Links    *link.Links

	id       process.ID
	log      logrus.FieldLogger
	services services.Set
	now      func() time.Time
	kind     Kind
	built    chan struct{} // Closed once the parts have read the storage, or the start has failed.
	unbuilt  error         // Why the parts could not be built. It is set before built is closed.
	closing  atomic.Bool
	stop     context.CancelCauseFunc
	workers  sync.WaitGroup

	Connects wait.Event   // Fires whenever a peer is connected.
	Reading  sync.RWMutex // Readers of the history hold it, so that the storage is not closed meanwhile.
}

// New returns a process that has opened nothing yet. Its log must never wait.
func New(id process.ID, log logrus.FieldLogger, s services.Set) *Host {
	h := &Host{
		id: id, log: log, services: s, now: time.Now, Ended: make(chan struct{}), built: make(chan struct{}),
	}
	h.Stopped, h.stop = context.WithCancelCause(context.Background())
	once := wait.Once(h.release)
	h.Release = func() error {
		defer s.Lines.Drain()
		return once()
	}
	return h
}

// Built waits until the parts have read the storage. It returns why they could not be built, or nil.
func (h *Host) Built() error {
	<-h.built
	return h.unbuilt
}

// Go runs work on a goroutine that must end before the directory is unlocked.
func (h *Host) Go(work func()) { h.workers.Go(work) }

// Send sends a message of the host itself, which no part retransmits.
func (h *Host) Send(to process.ID, m process.Message) {
	h.Links.Send(to, retransmit.Packet{From: h.Storage.Incarnation(), Body: m})
}

// Peers returns the state of the link to each peer.
func (h *Host) Peers() map[process.ID]link.PeerStats { return h.Links.Stats().Peers }

// Await receives from a channel. The error is ctx's or that of a stopped process.
func Await[T any](ctx context.Context, h *Host, from <-chan T) (none T, _ error) {
	select {
	case value := <-from:
		return value, nil
	case <-ctx.Done():
		return none, h.Cause(ctx)
	case <-h.Stopped.Done():
		return none, h.Err()
	}
}

// Until waits until a condition holds, which it checks at once and after each event. The error is that of
// Await.
func (h *Host) Until(ctx context.Context, event *wait.Event, holds func() bool) error {
	for {
		fired := event.Watch()
		if holds() {
			return nil
		}
		if _, err := Await(ctx, h, fired); err != nil {
			return err
		}
	}
}

// Ask runs a function on the event loop and returns its answer. The error is that of Await.
func Ask[T any](ctx context.Context, h *Host, question func() T) (T, error) {
	answer := make(chan T, 1)
	h.Loop.Post(func() { answer <- question() })
	return Await(ctx, h, answer)
}

// Do is Ask for a function without an answer.
func (h *Host) Do(ctx context.Context, call func()) error {
	_, err := Ask(ctx, h, func() bool {
		call()
		return true
	})
	return err
}

// Err returns nil while the process runs, and then why it has stopped.
func (h *Host) Err() error { return context.Cause(h.Stopped) } //nolint:forbidigo // It is no caller's.

// Cause returns the error of a call whose context has ended.
func (h *Host) Cause(ctx context.Context) error { return wait.CauseAt(ctx, h.Err()) }

// Halt stops the process. The reason of the first call counts.
func (h *Host) Halt(why error) {
	h.stop(why)
	h.Loop.Stop()
}

// Fail stops the process because of an error.
func (h *Host) Fail(err error) {
	h.Halt(fmt.Errorf("node: %v has stopped: %w", h.id, err))
	// After a Close or a removal, err is only an effect.
	if why := h.Err(); !errors.Is(why, ErrClosed) && !errors.Is(why, tob.ErrRemoved) {
		h.log.WithError(err).Error("process failed")
	}
	go h.Release() //nolint:errcheck // Close gives the same error.
}

// Leave stops a process that the cluster has removed.
func (h *Host) Leave() {
	if h.Err() == nil {
		h.log.Info("this process was removed from the cluster, and stops: its directory may be deleted " +
			"once the others serve with all data")
		h.Halt(tob.ErrRemoved)
		go h.Release() //nolint:errcheck // Close gives the same error.
	}
}

// Closing reports whether Close has begun, so that the process accepts no more requests.
func (h *Host) Closing() bool { return h.closing.Load() }

// Close lets the pending requests end by drain, stops the process, and returns the error of Release. Only
// the first call drains.
func (h *Host) Close(drain func()) error {
	if !h.closing.Swap(true) {
		drain()
		h.Halt(ErrClosed)
	}
	<-h.Stopped.Done() // Another call may still drain. That time must not count as a blocked loop.
	return h.Release()
}

func (h *Host) release() error {
	failed := h.Err()
	select {
	case <-h.Ended:
	case <-time.After(releaseTime):
		go h.Links.Close() // One of their goroutines may run the blocked iteration.
		return errors.Join(failed, errors.New("node: a callback, such as Deliver, or the disk blocks the "+
			"event loop: the directory stays locked until this program ends"))
	}
	h.workers.Wait()
	err := h.closeAll()
	if !errors.Is(failed, ErrClosed) {
		return failed
	}
	h.log.Info("process stopped")
	return err
}

// closeAll closes the links, what the kind has opened, and the storage. The inbox is closed.
func (h *Host) closeAll() error {
	if h.Links != nil {
		h.Links.Close()
	}
	failed := h.kind.Detach()
	h.Reading.Lock()
	defer h.Reading.Unlock()
	return cmp.Or(h.Storage.Close(), failed)
}

package torture

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"paxon/history"
	"paxon/tob"
)

// witness is the client of the fault Salvage in one cluster. It writes, and notes what the processes show.
// One goroutine looks, and any number write.
type witness struct {
	*round
	number int // Of the client, in its values.

	notes   sync.Mutex
	sent    int
	shown   map[*member][]history.Entry
	answers []history.Entry
}

func newWitness(r *round, number int) *witness {
	return &witness{round: r, number: number, shown: map[*member][]history.Entry{}}
}

// send sends a new message at a process, and reports whether that has acknowledged it.
func (w *witness) send(ctx context.Context, m *member) (bool, error) {
	s := m.enter()
	if s == nil {
		return false, nil
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(ctx, w.Patience)
	defer cancel()
	value := w.nextValue()
	at, err := w.work.write(ctx, s, value)
	if err != nil || at == (tob.Position{}) {
		return false, err
	}
	w.notes.Lock()
	defer w.notes.Unlock()
	w.answers = append(w.answers, history.Entry{At: at, Value: value})
	return true, nil
}

func (w *witness) nextValue() string {
	w.notes.Lock()
	defer w.notes.Unlock()
	w.sent++
	return newValue(w.number, w.sent, 0)
}

// demand sends messages at a process until it has acknowledged one.
func (w *witness) demand(ctx context.Context, m *member) error {
	return w.eventually(ctx, "an answer", func() (string, error) {
		if answered, err := w.send(ctx, m); answered || err != nil {
			return "", err
		}
		return fmt.Sprintf("%v had not answered a write", m.id), nil
	})
}

// look notes what a process has delivered since the last look.
func (w *witness) look(ctx context.Context, m *member) error {
	s := m.enter()
	if s == nil {
		return nil
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(ctx, w.Settle)
	defer cancel()
	tail, err := w.work.tail(ctx, s, w.of(m))
	w.notes.Lock()
	defer w.notes.Unlock()
	w.shown[m] = append(w.shown[m], tail...)
	return err
}

// of returns what a process has shown.
func (w *witness) of(m *member) []history.Entry {
	w.notes.Lock()
	defer w.notes.Unlock()
	return w.shown[m]
}

// await waits until a process shows the last acknowledged message. No write may be in flight.
func (w *witness) await(ctx context.Context, m *member) error {
	last := w.answers[len(w.answers)-1]
	return w.eventually(ctx, "that it has", func() (string, error) {
		if err := w.look(ctx, m); err != nil || slices.Contains(w.of(m), last) {
			return "", err
		}
		return fmt.Sprintf("%v had not delivered %q at %v", m.id, last.Value, last.At), nil
	})
}

// longest returns the longest sequence that a process has shown.
func (w *witness) longest() (order []history.Entry) {
	for _, m := range w.members {
		if shown := w.of(m); len(shown) > len(order) {
			order = shown
		}
	}
	return order
}

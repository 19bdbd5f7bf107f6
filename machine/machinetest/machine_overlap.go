package machinetest

import (
	"bytes"
	"fmt"
	"sync"
	"time"

	"paxon/machine/state"
	"paxon/sim"
)

// A replica takes a snapshot for a backup or a digest while it still writes an earlier one. A machine may
// refuse one of the two by an error, or let the second wait for the first. So only the images that end
// without an error are judged.

// firstPatience is how long the first image waits for a step of the second. The contract allows both orders,
// so a time-out can hide a mistake, but fails no correct machine. Each time-out halves the patience, which
// bounds the time for a machine that always delays.
const firstPatience = 100 * time.Millisecond

// begin runs a step in the background, and waits for it with patience. Await waits for its end, and passes
// its panic on.
func (t *trial) begin(step func()) (await func(), inTime bool) {
	var panicked *sim.Violation
	done := make(chan struct{})
	go func() {
		defer close(done)
		panicked, _ = sim.Guard(func() { inPresentFormat(step) })
	}()
	await = func() {
		<-done
		if panicked != nil {
			panic("machinetest: while two snapshots overlap: " + panicked.Detail + "\n" + panicked.Stack)
		}
	}
	select {
	case <-done:
		return await, true
	case <-time.After(firstPatience >> *t.timeouts):
		*t.timeouts++
		return await, false
	}
}

// snapshot is one of the two.
type snapshot struct {
	cut         int // The number of commands before it.
	image       state.Image
	written     bytes.Buffer
	err         error  // Of Snapshot, or of the image.
	beforeWrite func() // It may be nil.
}

func (s *snapshot) take(m state.Machine) { s.image, s.err = m.Snapshot() }

func (s *snapshot) refused() bool { return s.err != nil }

func (s *snapshot) save() {
	if !s.refused() {
		s.err = s.image(s)
	}
}

// Write is io.Writer.
func (s *snapshot) Write(p []byte) (int, error) {
	if s.beforeWrite != nil {
		s.beforeWrite()
	}
	return s.written.Write(p)
}

// halfway is the cut between a given one and the last command.
func (t *trial) halfway(cut int) int { return (cut + t.length() + 1) / 2 }

// checkOverlaps lets two snapshots of a machine overlap, in two scenes. The sound image has the state after
// cut commands.
func (t *trial) checkOverlaps(m state.Machine, sound []byte, cut int) error {
	for _, scene := range []struct {
		secondCut int
		save      func(m state.Machine, first, second *snapshot) error
	}{
		{t.halfway(cut), t.saveWithin},
		{cut, t.saveAroundCommands},
	} {
		largest := &snapshot{} // It lets a reused buffer grow, so that the next snapshots fit into it.
		largest.take(m)
		largest.save()
		if err := restore(m, sound); err != nil {
			return err
		}
		first, second := &snapshot{cut: cut}, &snapshot{cut: scene.secondCut}
		if err := t.overlap(m, first, second, scene.save); err != nil {
			return err
		}
		if err := t.judge(m, first); err != nil {
			return fmt.Errorf("and a second after %d, the first is wrong: %w", second.cut, err)
		}
		if err := t.judge(m, second); err != nil {
			return fmt.Errorf("and a second after %d, the second is wrong: %w", second.cut, err)
		}
	}
	return nil
}

// overlap takes both snapshots, and then saves them.
func (t *trial) overlap(
	m state.Machine, first, second *snapshot, save func(m state.Machine, first, second *snapshot) error,
) error {
	first.take(m)
	if err := t.apply(m, first.cut, second.cut); err != nil {
		first.save()
		return err
	}
	awaitSecond, inTime := t.begin(func() { second.take(m) })
	if inTime {
		awaitSecond()
		return save(m, first, second)
	}
	first.save()
	awaitSecond()
	second.save()
	return nil
}

// saveWithin saves the second snapshot during a slow Write of the first. It finds a shared buffer.
func (t *trial) saveWithin(_ state.Machine, first, second *snapshot) error {
	var awaitSecond func()
	saveSecond := sync.OnceFunc(func() { awaitSecond, _ = t.begin(second.save) })
	first.beforeWrite = saveSecond
	first.save()
	saveSecond() // The first image may have written nothing.
	awaitSecond()
	return nil
}

// saveAroundCommands saves the second snapshot, applies commands, and saves the first. It finds a
// copy-on-write that ends with any image, and not with the last.
func (t *trial) saveAroundCommands(m state.Machine, first, second *snapshot) error {
	var err error
	awaitSecond, inTime := t.begin(second.save)
	if inTime {
		err = t.apply(m, second.cut, t.length())
	}
	first.save()
	awaitSecond()
	return err
}

// judge lets a machine go on from a snapshot, unless that was refused.
func (t *trial) judge(m state.Machine, s *snapshot) error {
	if s.refused() {
		return nil
	}
	return t.resume(m, s.written.Bytes(), s.cut)
}

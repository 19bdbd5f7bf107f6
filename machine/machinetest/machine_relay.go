package machinetest

import (
	"errors"
	"fmt"
	"slices"

	"paxon/machine/state"
)

// A few images of a long list miss each state that lasts for a few commands, such as a lock. An image of the
// whole state before each command would take quadratic time, and a new machine for each would open thousands
// of databases. So two machines pass the state to and fro, in relays. Some relays have the whole list, and
// skip cuts if that is long. The others have pieces of the list, whose states are small, and skip none.

const (
	// span is the number of cuts in a piece. The piece has as many commands before and after these cuts. It
	// also has as many from the beginning of the list, which often prepare the later ones.
	span = 32
	// mostCuts bounds the images of a relay with the whole list. Up to 10,000 commands, such a relay meets
	// each state which is too long for a piece.
	mostCuts = 330
	// overlapEvery says which images of a piece also overlap.
	overlapEvery = 3
)

// relay is two machines that restore each other's images.
type relay struct {
	pair  [2]state.Machine
	blank []byte // The image of an empty machine.
}

// checkRelays tries the rules of images at all cuts.
func (t *trial) checkRelays() error {
	r, n := &relay{pair: [2]state.Machine{t.empty(), t.empty()}}, len(t.commands)
	var err error
	if r.blank, err = t.image(r.pair[0], hop{}); errors.Is(err, errRefused) {
		return nil // The machines could not begin anew.
	} else if err != nil {
		return breach("an empty machine must have an image", 0, err)
	}
	for from := 0; from <= n; from += span {
		if err := r.checkPiece(t, from); err != nil {
			return err
		}
	}
	if n < 2*span {
		return nil // Each piece was the whole list.
	}
	return r.checkCuts(t, cuts{0, n, n/mostCuts + 1}, 2*span)
}

// checkPiece does the relays of the piece whose cuts begin at a command.
func (r *relay) checkPiece(whole *trial, from int) error {
	n := len(whole.commands)
	low, high := max(from-span, 0), min(from+2*span, n)
	head := min(span, low)
	t := whole.with(slices.Concat(whole.commands[:head], whole.commands[low:high]))
	first := head + from - low
	err := r.checkCuts(t, cuts{first, min(first+span-1, len(t.commands)), 1}, t.length())
	switch {
	case err == nil || len(t.commands) == n:
		return err
	case head == low:
		return fmt.Errorf("%w (the list had only its first %d commands)", err, high)
	default:
		return fmt.Errorf("%w (the list had only its commands 1 to %d and %d to %d)", err, head, low+1, high)
	}
}

// with returns a trial of the same machine on other commands.
func (t *trial) with(commands [][]byte) *trial {
	return &trial{empty: t.empty, commands: commands, scene: t.scene, timeouts: t.timeouts}
}

// cuts are the places of images.
type cuts struct{ first, last, stride int }

// checkCuts does two relays. In the first, each image is written at once, and its target has missed the
// commands since the last cut. In the second, the source first goes some commands ahead.
func (r *relay) checkCuts(t *trial, c cuts, ahead int) error {
	var atOnce, late []hop
	for cut := c.first; cut <= c.last; cut += c.stride {
		atOnce = append(atOnce, hop{cut: cut, later: cut})
		late = append(late, hop{cut: cut, later: min(cut+ahead, t.length())})
	}
	if err := r.check(t, atOnce); err != nil {
		return err
	}
	return r.check(t, late)
}

// check does some hops, and names the rule that a failure breaks.
func (r *relay) check(t *trial, hops []hop) error {
	if _, err := r.run(t, hops); err == nil {
		return nil
	}
	// These machines have had other commands, unlike those of a cluster. A correct cache may remember them.
	r.pair, t = [2]state.Machine{t.empty(), t.empty()}, t.with(t.commands)
	if err := t.checkApply(2); err != nil {
		return err
	}
	done, err := r.run(t, hops)
	if err == nil {
		return nil
	}
	// A lost part may show only some hops later. New machines repeat each hop, with one rule at a time.
	for _, h := range slices.Backward(append([]hop{t.farHop(0)}, done...)) {
		if _, _, err := t.checkOneImage(h); err != nil {
			return err
		}
	}
	if len(done) > 0 {
		if err := t.checkImages(done[len(done)-1].cut); err != nil {
			return err
		}
	}
	return fmt.Errorf("machinetest: Restore must replace the whole state, also after earlier images: "+
		"clear it first: with %d images in a row, %w", len(done)+1, err)
}

// run does some hops. The source of each is the target of the next, so a hop need not say what its target has
// used. The result is the hops that have begun.
func (r *relay) run(t *trial, hops []hop) (done []hop, err error) {
	source, target := r.pair[0], r.pair[1]
	if err := errors.Join(t.resume(target, r.blank, 0), restore(source, r.blank)); err != nil {
		return nil, err
	}
	applied, used := 0, t.length()
	for _, h := range hops {
		if err := t.apply(source, applied, h.cut); err != nil {
			return done, err
		}
		h.used, applied = used, h.cut
		err := t.pass(source, target, h)
		if errors.Is(err, errRefused) {
			continue // A machine may refuse a snapshot in some states.
		}
		done = append(done, h)
		if err != nil {
			return done, err
		}
		source, target, used = target, source, h.later
	}
	return done, t.apply(source, applied, t.length())
}

// pass does one hop of a relay.
func (t *trial) pass(source, target state.Machine, h hop) error {
	image, err := t.image(source, h)
	if err != nil {
		return err
	}
	if h == t.farHop(h.cut) && h.cut%overlapEvery == 0 {
		if err := t.checkOverlaps(source, image, h.cut); err != nil {
			return err
		}
	}
	return restore(target, image)
}

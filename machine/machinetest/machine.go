package machinetest

import (
	"bytes"
	"errors"
	"fmt"

	"paxon/machine/internal/whole"
	"paxon/machine/state"
	"paxon/register"
	"paxon/tob"
)

// CheckMachine tests a program's machine on some commands, without a cluster. The rules:
//
//   - Apply gives the same results on every machine.
//   - An Image has the state as of its Snapshot, whatever commands follow.
//   - Restore replaces the whole state.
//
// Empty returns a new machine. It is called at most 70 times, and once more for each command if few results
// show the state. States are compared by the results of the commands, and by the Digest of a machine that has
// one. The check fails if these show nothing of the state. One command should have bytes that are no UTF-8,
// which an image in JSON loses. The check calls only the methods of Machine, also on a Durable one. Simulate
// finds more, and takes a function that shows the state.
func CheckMachine(empty func() state.Machine, commands [][]byte) error {
	if len(commands) == 0 {
		return errors.New("machinetest: no commands: expected some whose results show the state")
	}
	const repeats, cuts = 8, 8
	t := &trial{empty: empty, commands: commands}
	for range repeats {
		if err := t.apply(empty(), 0, t.length()); err != nil {
			return fmt.Errorf("machinetest: Apply must depend only on the state and the command: %w", err)
		}
	}
	shown := false
	for cut := len(commands); cut >= 0; cut -= len(commands)/cuts + 1 {
		if err := t.checkImages(cut); err != nil {
			return err
		}
		shown = shown || t.shows(cut)
	}
	if shown {
		return nil
	}
	for cut := len(commands) - 1; cut > 0; cut-- { // No cut above lay between a write and its read.
		if t.shows(cut) {
			return t.checkImages(cut)
		}
	}
	return errors.New("machinetest: the results show nothing of the state, so an empty image would pass: " +
		"expected results that depend on earlier commands: add commands that read the state, or call " +
		"Simulate with Program.Show")
}

// trial applies the commands twice in a row, so that each one can show the effects of all others.
type trial struct {
	empty    func() state.Machine
	commands [][]byte
	results  [][]byte // Those of the first machine.
	digests  []string // Its digest after each command.
}

func (t *trial) length() int { return 2 * len(t.commands) }

// shows reports whether the trial notices an image without content, after cut commands.
func (t *trial) shows(cut int) bool { return t.apply(t.empty(), cut, t.length()) != nil }

// checkImages tries the rules of images, after cut commands.
func (t *trial) checkImages(cut int) error {
	for _, rule := range []struct {
		text        string
		later, used int
	}{
		{"Restore must bring back all that Snapshot has captured", cut, 0},
		{"an Image must not see later commands: copy the state in Snapshot", t.length(), 0},
		{"Restore must replace the whole state: clear it first", cut, t.length()},
	} {
		if err := t.transfer(cut, rule.later, rule.used); err != nil {
			return fmt.Errorf("machinetest: %s: with an image after %d commands, %w", rule.text, cut, err)
		}
	}
	return nil
}

// apply gives a machine the commands from one index to below another, and compares the results.
func (t *trial) apply(m state.Machine, from, to int) error {
	for i := from; i < to; i++ {
		command := t.commands[i%len(t.commands)]
		c := state.Command{Bytes: bytes.Clone(command), At: tob.Position{Instance: register.Instance(i + 1)}}
		result := m.Apply(c)
		if i == len(t.results) {
			t.results, t.digests = append(t.results, bytes.Clone(result)), append(t.digests, digest(m))
		}
		switch {
		case !bytes.Equal(result, t.results[i]):
			return fmt.Errorf("command %d (%.80q) returns %.80q: expected %.80q",
				i+1, command, result, t.results[i])
		case digest(m) != t.digests[i]:
			return fmt.Errorf("command %d (%.80q) leaves the %s: expected the %s",
				i+1, command, digest(m), t.digests[i])
		}
	}
	return nil
}

// transfer captures an image after cut commands, and writes it after later ones. A machine that has applied
// used commands restores it, and goes on.
func (t *trial) transfer(cut, later, used int) error {
	source, target := t.empty(), t.empty()
	if err := errors.Join(t.apply(source, 0, cut), t.apply(target, 0, used)); err != nil {
		return err
	}
	image, err := source.Snapshot()
	if err != nil {
		return fmt.Errorf("its Snapshot fails: %w", err)
	}
	var written bytes.Buffer
	if err := errors.Join(t.apply(source, cut, later), image(&written)); err != nil {
		return err
	}
	if err := target.Restore(whole.Reader(&written)); err != nil {
		return fmt.Errorf("its Restore fails: %w", err)
	}
	return t.apply(target, cut, t.length())
}

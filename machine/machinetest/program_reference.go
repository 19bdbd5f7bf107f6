package machinetest

import (
	"bytes"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	"paxon/machine/state"
)

// finding is a mistake, with what shows it.
type finding struct {
	mistake Mistake
	detail  string
}

func found(m Mistake, format string, args ...any) *finding {
	return &finding{m, fmt.Sprintf(format, args...)}
}

// command is a command of the program. Its name is the word that stands for it in the broadcast.
type command struct {
	state.Command
	name string
}

// specimen is a machine of the program.
type specimen struct {
	state.Machine               // As the program has made it.
	driven        state.Machine // The same. A Durable one gets its commands by ApplyAll.
	old           bool
	closed        bool
	applied       int    // Its state is that after so many commands.
	result        []byte // The last one.
}

func (s *subject) specimen(old bool) *specimen {
	empty := s.New
	if old {
		empty = s.Old
	}
	m := &specimen{Machine: empty(), old: old}
	m.driven = m.Machine
	if d, ok := m.Machine.(state.Durable); ok {
		var err error
		if m.driven, err = state.Drive(d); err != nil {
			m.close()
			panic(fmt.Errorf("its Open fails: %w", err))
		}
	}
	return m
}

func (m *specimen) close() {
	if c, ok := m.Machine.(io.Closer); ok && !m.closed {
		m.closed = true
		_ = c.Close() // A crashed process reports nothing either.
	}
}

// apply applies the next command. It copies the command and the result, as a replica does.
func (m *specimen) apply(c command) {
	given := c.Command
	given.Bytes = bytes.Clone(c.Bytes)
	m.result = bytes.Clone(m.driven.Apply(given))
	m.applied++
}

// reference is a machine of the new version that applies each command once, and has no faults. All other
// machines are compared with it.
type reference struct {
	subject  *subject
	machine  *specimen
	commands []command
	results  [][]byte
	states   []string // The first one is that of the empty machine.
}

func (s *subject) reference() *reference {
	m := s.specimen(false)
	return &reference{subject: s, machine: m, states: []string{s.look(m)}}
}

// look returns all that the program tells of a state.
func (s *subject) look(m *specimen) string {
	text := s.Show(m.Machine)
	if err := s.Invariant(m.Machine); err != nil {
		text += fmt.Sprintf(" (against the invariant: %v)", err)
	}
	return text
}

// extend applies a command that no machine has had yet.
func (r *reference) extend(c command) {
	r.machine.apply(c)
	r.commands, r.results = append(r.commands, c), append(r.results, r.machine.result)
	r.states = append(r.states, r.subject.look(r.machine))
}

// advance gives a machine its next command, and compares it.
func (r *reference) advance(m *specimen) *finding {
	m.apply(r.commands[m.applied])
	if f := r.compareResult(m.applied-1, m.result); f != nil {
		return f
	}
	return r.compare(m)
}

// compareResult compares the result of the command with an index.
func (r *reference) compareResult(i int, result []byte) *finding {
	if c := r.commands[i]; !bytes.Equal(result, r.results[i]) {
		return found(Differs, "returns another result for %s, %s:%s",
			c.name, brief(c.Bytes), contrast(string(result), string(r.results[i])))
	}
	return nil
}

// follow advances a machine until it has so many commands, or differs.
func (r *reference) follow(m *specimen, commands int) (f *finding) {
	for f == nil && m.applied < commands {
		f = r.advance(m)
	}
	return f
}

// compare compares the state of a machine. The program cannot show that of the previous version.
func (r *reference) compare(m *specimen) *finding {
	if m.old {
		return nil
	}
	if has, expected := r.subject.look(m), r.states[m.applied]; has != expected {
		return found(Differs, "has another state %s:%s", r.after(m.applied), contrast(has, expected))
	}
	return nil
}

// after names the point behind so many commands.
func (r *reference) after(commands int) string {
	if commands == 0 {
		return "before the first command"
	}
	return "after " + r.commands[commands-1].name
}

// contrast shows two texts on a line each, from shortly before their first difference.
func contrast(came, expected string) string {
	const context = 60
	same := 0
	for same < min(len(came), len(expected)) && came[same] == expected[same] {
		same++
	}
	if from := same - context; from > 0 {
		for from > 0 && !utf8.RuneStart(came[from]) {
			from--
		}
		came, expected = "…"+came[from:], "…"+expected[from:]
	}
	if isOdd(came) || isOdd(expected) { // Only texts of one form can be compared.
		came, expected = strconv.Quote(came), strconv.Quote(expected)
	}
	return fmt.Sprintf("\n    came:     %s\n    expected: %s", brief([]byte(came)), brief([]byte(expected)))
}

// brief shows the beginning of some bytes on one line. It quotes them unless they are plain text.
func brief(b []byte) string {
	const most = 160
	text := string(b)
	if isOdd(text) {
		text = strconv.Quote(text)
	}
	if utf8.RuneCountInString(text) > most {
		return fmt.Sprintf("%.*s…", most, text)
	}
	return text
}

// isOdd reports whether a text needs quotes.
func isOdd(text string) bool {
	odd := func(r rune) bool { return !strconv.IsPrint(r) || r == utf8.RuneError }
	return text == "" || text != strings.TrimSpace(text) || strings.ContainsFunc(text, odd)
}

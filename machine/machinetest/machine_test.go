package machinetest_test

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/machine/state"
)

type words map[string]int

func (m words) Apply(c state.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

func (m words) Snapshot() (state.Image, error) { return machine.MapImage(m), nil }
func (m words) Restore(r io.Reader) error      { return machine.RestoreMap(m, r) }
func (m words) write(w io.Writer) error        { return machine.MapImage(m)(w) }

// inJSON loses the bytes of a word that are no UTF-8.
type inJSON struct{ words }

func (m inJSON) Snapshot() (state.Image, error) {
	fixed := maps.Clone(m.words)
	return func(w io.Writer) error { return json.NewEncoder(w).Encode(fixed) }, nil
}

func (m inJSON) Restore(r io.Reader) error {
	clear(m.words)
	return json.NewDecoder(r).Decode(&m.words)
}

type (
	merging   struct{ words }
	sharing   struct{ words }
	forgetful struct{ words }
	failing   struct{ words }
	scanning  struct{ words }
	scribbler struct{ words }
	reusing   struct {
		words
		buffer []byte
	}
)

func (m merging) Restore(r io.Reader) error {
	read := words{}
	err := read.Restore(r)
	maps.Copy(m.words, read)
	return err
}

func (m sharing) Snapshot() (state.Image, error) { return m.write, nil }
func (forgetful) Snapshot() (state.Image, error) { return words{}.write, nil }
func (failing) Restore(io.Reader) error          { return io.ErrUnexpectedEOF }
func (m reusing) Apply(c state.Command) []byte   { return append(m.buffer[:0], m.words.Apply(c)...) }

func ExampleCheckMachine() {
	commands := bytes.Fields([]byte("to be or not to be \xff"))
	commands = append(commands, bytes.Repeat([]byte("x"), 100_000)) // It exceeds the usual buffers.
	fmt.Println(machinetest.CheckMachine(func() state.Machine { return words{} }, commands))
	// Output: <nil>
}

func TestCheckMachineAllowsAReusedBuffer(t *testing.T) {
	empty := func() state.Machine { return reusing{words{}, make([]byte, 8)} }
	require.NoError(t, machinetest.CheckMachine(empty, bytes.Fields([]byte("a b"))))
}

func TestCheckMachineNamesTheMistake(t *testing.T) {
	global := words{}
	for text, empty := range map[string]func() state.Machine{
		`command 1 ("a") returns "3": expected "1"`: func() state.Machine { return global },
		"clear it first":             func() state.Machine { return merging{words{}} },
		"copy the state in Snapshot": func() state.Machine { return sharing{words{}} },
		"must bring back all":        func() state.Machine { return forgetful{words{}} },
		"its Restore fails":          func() state.Machine { return failing{words{}} },
		"no rune":                    func() state.Machine { return scanning{words{}} },
	} {
		require.ErrorContains(t, machinetest.CheckMachine(empty, bytes.Fields([]byte("a b"))), text)
	}
	err := machinetest.CheckMachine(func() state.Machine { return inJSON{words{}} }, [][]byte{{0xff}})
	require.ErrorContains(t, err, "must bring back all")
	require.ErrorContains(t, machinetest.CheckMachine(nil, nil), "no commands")
}

type (
	// mute has no results, and writes empty images.
	mute struct{ forgetful }
	// digested shows its state by a digest alone.
	digested struct {
		state.Machine
		of words
	}
)

func (m mute) Apply(c state.Command) []byte { return m.words.Apply(c)[:0] }
func (m digested) Digest() uint64           { return uint64(m.of["a"]) }

type quiet struct{ words }

func (m quiet) Apply(c state.Command) []byte { return m.words.Apply(c)[:0] }

func TestCheckMachineRefusesAMachineThatShowsNothing(t *testing.T) {
	check := func(of func(w words) state.Machine) error {
		empty := func() state.Machine { return of(words{}) }
		return machinetest.CheckMachine(empty, bytes.Fields([]byte("a b")))
	}
	require.ErrorContains(t, check(func(w words) state.Machine { return mute{forgetful{w}} }), "show nothing")
	require.ErrorContains(t, check(func(w words) state.Machine { return digested{mute{forgetful{w}}, w} }),
		"must bring back all")
	require.NoError(t, check(func(w words) state.Machine { return digested{quiet{w}, w} }))
}

// flags sets the flag of a letter, and answers only the question "?" before a letter.
type flags struct {
	state.Machine
	of words
}

func (m flags) Apply(c state.Command) []byte {
	if letter, asks := bytes.CutPrefix(c.Bytes, []byte("?")); asks {
		return []byte{byte(m.of[string(letter)])}
	}
	m.of[string(c.Bytes)] = 1
	return nil
}

// With eight commands, the regular images come after each second one.
func TestCheckMachineTakesAnImageBetweenAWriteAndItsRead(t *testing.T) {
	check := func(images func(w words) state.Machine) error {
		return machinetest.CheckMachine(func() state.Machine {
			w := words{}
			return flags{images(w), w}
		}, bytes.Fields([]byte("a ?a b ?b c ?c d ?d")))
	}
	require.NoError(t, check(func(w words) state.Machine { return w }))
	require.ErrorContains(t, check(func(w words) state.Machine { return forgetful{w} }), "bring back all")
}

// Restore needs a method that the reader of a replica lacks.
func (m scanning) Restore(r io.Reader) error {
	if _, is := r.(io.RuneScanner); !is {
		return errors.New("no rune can be unread")
	}
	return m.words.Restore(r)
}

func (m scribbler) Apply(c state.Command) []byte {
	defer clear(c.Bytes)
	return m.words.Apply(c)
}

func TestCheckMachineLetsAMachineChangeItsCommand(t *testing.T) {
	empty := func() state.Machine { return scribbler{words{}} }
	require.NoError(t, machinetest.CheckMachine(empty, bytes.Fields([]byte("a b"))))
}

type (
	Meta    struct{ Version int }
	service struct {
		Meta    any
		Version int
	}
	// services has a struct in an interface. No result shows it.
	services map[string]service
)

func (m services) Apply(c state.Command) []byte {
	s := m[string(c.Bytes)]
	s.Meta = Meta{s.Version}
	s.Version++
	m[string(c.Bytes)] = s
	return fmt.Append(nil, s.Version)
}

func (m services) Snapshot() (state.Image, error) { return machine.MapImage(m), nil }
func (m services) Restore(r io.Reader) error      { return machine.RestoreMap(m, r) }

func TestCheckMachineNamesAFieldThatIsRefused(t *testing.T) {
	err := machinetest.CheckMachine(func() state.Machine { return services{} }, bytes.Fields([]byte("a b")))
	require.ErrorContains(t, err, "service.Meta, a machinetest_test.Meta: an interface forgets that type")
}

//go:build unix

package memory

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons/slots"
)

func blockLayout(size uint64) Layout {
	return Layout{
		Cluster: "c", Content: slots.Content, Processes: []process.ID{1, 2, 5}, Segments: 1, Size: size,
	}
}

// blocks is the slots of a process, with calls that wait for their completions.
type blocks struct {
	*slots.Slots
	card *Card
}

func blocksOf(s *Set, p process.ID) blocks {
	card := NewCard(s, nil)
	return blocks{slots.New(card, p, s.Layout().Processes, slots.Config{}), card}
}

func (b blocks) write(key uint64, block register.Copy) {
	b.Write(0, key, block, func() {})
	for b.card.Poll() > 0 {
	}
}

func (b blocks) read(t *testing.T, key uint64) (found []process.Block[register.Copy]) {
	t.Helper()
	ended := false
	b.Read(0, key, func(all []process.Block[register.Copy]) { found, ended = all, true })
	for b.card.Poll() > 0 {
	}
	require.True(t, ended)
	return found
}

// version is a block whose bytes follow from its round. Every second one does not fit into an entry.
func version(n uint64) register.Copy {
	return register.Copy{
		Read: register.Round{Number: n + 1, Process: 5, Incarnation: 3}, Written: register.Round{Number: n},
		Value: bytes.Repeat([]byte{byte(n)}, 150+int(n%2)*851),
	}
}

const writerOf = "PAXON_TEST_SEGMENTS"

// TestMain makes a child process a writer, which replaces one block until it is killed or its input ends.
func TestMain(m *testing.M) {
	dir := os.Getenv(writerOf)
	if dir == "" {
		m.Run()
		return
	}
	s, err := Open(config(dir, blockLayout(0), 1))
	if err != nil {
		panic(err)
	}
	go func() {
		for b, n := blocksOf(s, 1), s.Segment(0).Permission()<<32; ; n++ {
			b.write(1, version(n))
		}
	}()
	_, _ = io.Copy(io.Discard, os.Stdin)
}

// A reader meets stores in flight, and what kill -9 has left of them.
func TestWriterThatIsKilled(t *testing.T) {
	dir := formatted(t, blockLayout(1<<16))
	set := open(t, dir, blockLayout(0), 2)
	reader, last := blocksOf(set, 2), uint64(0)
	look := func() {
		for _, b := range reader.read(t, 1) {
			require.GreaterOrEqual(t, b.Block.Written.Number, last)
			last = b.Block.Written.Number
			require.Equal(t, version(last), b.Block)
		}
	}
	for life := uint64(1); life <= 10; life++ {
		set.Segment(0).Revoke(life)
		writer := exec.CommandContext(t.Context(), os.Args[0])
		writer.Env, writer.Stderr = append(os.Environ(), writerOf+"="+dir), os.Stderr
		_, err := writer.StdinPipe()
		require.NoError(t, err)
		require.NoError(t, writer.Start())
		for last < life<<32+2000 {
			look()
		}
		require.NoError(t, writer.Process.Kill())
		require.ErrorContains(t, writer.Wait(), "killed")
		look()
	}
}

// The fixture has the blocks of an earlier build. Its header names no boot, so that it opens on any machine.
func TestFormat1(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS(filepath.Join("testdata", "format1"))))
	set := open(t, dir, blockLayout(0), 2)
	require.Equal(t, blockLayout(24<<10), set.Layout())
	require.EqualValues(t, 77, set.Segment(0).Permission())
	b := blocksOf(set, 2)
	type all = []process.Block[register.Copy]
	require.Equal(t, all{{Owner: 2, Block: version(2)}, {Owner: 5, Block: version(3)}}, b.read(t, 1))
	require.Equal(t, all{{Owner: 2, Block: version(5)}}, b.read(t, 2))
	var top uint64
	b.Revoke(0, 78, func(_, found uint64) { top = found })
	b.write(1, version(7))
	require.EqualValues(t, 3, top)
	require.Equal(t, all{{Owner: 2, Block: version(7)}, {Owner: 5, Block: version(3)}}, b.read(t, 1))
	require.Equal(t, all{{Owner: 2, Block: version(5)}}, b.read(t, 2))
}

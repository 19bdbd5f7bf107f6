package digest

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/zeebo/xxh3"

	"paxon/register"
)

// A stored ledger has format 1. It begins with the line "paxon digests 1 DIRECTORY". Words of 64 bits follow,
// little-endian: both ends of the interval, the marks there, all rings, and the xxh3 of all bytes before it.
const storedWords = 4 + levels*kept + 1

// MaxStored bounds the length of a stored ledger.
const MaxStored = 8*storedWords + 1<<10

func storedHead(directory string) []byte { return fmt.Appendf(nil, "paxon digests 1 %s\n", directory) }

// Has is the instances in the ledger.
func (g *Ledger) Has() Interval { return g.has }

// EndsWith reports whether the last instance of the ledger has delivered a batch.
func (g *Ledger) EndsWith(batch register.Value) bool {
	before, ok := g.mark(g.has.To - 1)
	return ok && g.sum-before == hash(g.has.To-1, batch)
}

// Stored returns the stored form of the ledger, for the directory with that random name.
func (g *Ledger) Stored(directory string) []byte {
	b := append(make([]byte, 0, MaxStored), storedHead(directory)...)
	for _, word := range []uint64{uint64(g.has.From), uint64(g.has.To), g.start, g.sum} {
		b = binary.LittleEndian.AppendUint64(b, word)
	}
	for _, ring := range g.rings {
		for _, mark := range ring {
			b = binary.LittleEndian.AppendUint64(b, mark)
		}
		b = b[:len(b)+8*(kept-len(ring))] // The memory is new, so a level without marks has zeros.
	}
	return binary.LittleEndian.AppendUint64(b, xxh3.Hash(b))
}

// Load reads the result of Stored. It returns an empty ledger for damaged bytes, and for those of another
// directory or format.
func Load(stored []byte, directory string) (g Ledger) {
	b, ok := bytes.CutPrefix(stored, storedHead(directory))
	word := func(i int) uint64 { return binary.LittleEndian.Uint64(b[8*i:]) }
	if !ok || len(b) != 8*storedWords || word(storedWords-1) != xxh3.Hash(stored[:len(stored)-8]) {
		return g
	}
	g.has, g.start, g.sum = Interval{register.Instance(word(0)), register.Instance(word(1))}, word(2), word(3)
	for k := range levels {
		g.rings[k] = make([]uint64, kept)
		for i := range kept {
			g.rings[k][i] = word(4 + k*kept + i)
		}
	}
	return g
}

package slots

import (
	"encoding/binary"
	"hash/crc32"

	"paxon/process"
	"paxon/register"
)

// The fields of an entry, by their offsets. Numbers are little-endian.
const (
	keyAt      = 8 // The checksum of all that follows comes first.
	sequenceAt = 16
	readAt     = 24
	writtenAt  = readAt + roundSize
	flagsAt    = writtenAt + roundSize
	inlineAt   = flagsAt + 4 // The number of bytes at valueAt.
	offsetAt   = 72
	lengthAt   = 80
	sumAt      = 88
	valueAt    = 96

	roundSize  = 20
	mostInline = entrySize - valueAt
)

// The flags of an entry.
const (
	used      = 1 << iota // Every entry has it, so a torn one keeps it.
	permitted             // register.Copy.Permitted.
)

// entry is a block as the table has it. The value is the extent, and then block.Value.
type entry struct {
	key, sequence uint64 // The sequence numbers of a slot count from 1, through all its keys.
	block         register.Copy
	extent        extent // Its length is 0 if the whole value is in the entry.
	sum           uint64 // Of the extent.
}

// extent is a range of an owner's heap. Both numbers are multiples of a word.
type extent struct{ offset, length uint64 }

// split returns the part of a value that goes into the heap, and the rest.
func split(v register.Value) (outside, inline register.Value) {
	if len(v) <= mostInline {
		return nil, v
	}
	whole := len(v) &^ (wordSize - 1)
	return v[:whole], v[whole:]
}

// checksum is two different CRCs, which processors compute in hardware. One has too few bits: a torn entry
// would pass once in 2^32.
func checksum(b []byte) uint64 {
	return uint64(crc32.Checksum(b, crc32.MakeTable(crc32.Castagnoli)))<<32 | uint64(crc32.ChecksumIEEE(b))
}

// encode writes an entry into a buffer of zeros, and returns the words that it takes.
func (e entry) encode(b *[entrySize]byte, sum func([]byte) uint64) []byte {
	le, flags := binary.LittleEndian, uint32(used)
	if e.block.Permitted {
		flags |= permitted
	}
	le.PutUint64(b[keyAt:], e.key)
	le.PutUint64(b[sequenceAt:], e.sequence)
	putRound(b[readAt:], e.block.Read)
	putRound(b[writtenAt:], e.block.Written)
	le.PutUint32(b[flagsAt:], flags)
	le.PutUint32(b[inlineAt:], uint32(len(e.block.Value)))
	le.PutUint64(b[offsetAt:], e.extent.offset)
	le.PutUint64(b[lengthAt:], e.extent.length)
	le.PutUint64(b[sumAt:], e.sum)
	end := valueAt + copy(b[valueAt:], e.block.Value)
	le.PutUint64(b[:], sum(b[keyAt:end]))
	return b[:(end+wordSize-1)&^(wordSize-1)]
}

// decode reads an entry, whose value stays in b. The sequence is 0 if it was never written, or is torn.
func (l Layout) decode(b []byte, sum func([]byte) uint64) (e entry, torn bool) {
	le := binary.LittleEndian
	flags, inline := le.Uint32(b[flagsAt:]), le.Uint32(b[inlineAt:])
	if flags&used == 0 {
		return entry{}, false
	}
	x := extent{le.Uint64(b[offsetAt:]), le.Uint64(b[lengthAt:])}
	if inline > mostInline || le.Uint64(b) != sum(b[keyAt:valueAt+inline]) ||
		x.length > l.MaxValue || x.offset > 4*l.MaxValue-x.length || (x.offset|x.length)%wordSize != 0 {
		return entry{}, true
	}
	return entry{
		key: le.Uint64(b[keyAt:]), sequence: le.Uint64(b[sequenceAt:]), extent: x, sum: le.Uint64(b[sumAt:]),
		block: register.Copy{
			Read: round(b[readAt:]), Written: round(b[writtenAt:]),
			Value: b[valueAt : valueAt+inline], Permitted: flags&permitted != 0,
		},
	}, false
}

// newest decodes an owner's two entries in a row. It returns the one that counts, and how many are torn.
func (l Layout) newest(row []byte, owner int, sum func([]byte) uint64) (newest entry, torn int) {
	for half := range 2 {
		e, broken := l.decode(row[owner*pairSize+half*entrySize:], sum)
		if broken {
			torn++
		} else if e.sequence > newest.sequence {
			newest = e
		}
	}
	return newest, torn
}

func putRound(b []byte, k register.Round) {
	binary.LittleEndian.PutUint64(b, k.Number)
	binary.LittleEndian.PutUint64(b[8:], uint64(k.Incarnation))
	binary.LittleEndian.PutUint32(b[16:], uint32(k.Process))
}

func round(b []byte) register.Round {
	return register.Round{
		Number:      binary.LittleEndian.Uint64(b),
		Incarnation: process.Incarnation(binary.LittleEndian.Uint64(b[8:])),
		Process:     process.ID(binary.LittleEndian.Uint32(b[16:])),
	}
}

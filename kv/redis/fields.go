package redis

import (
	"bytes"
	"encoding/binary"
	"hash/maphash"
	"sync"
	"sync/atomic"
)

// A hash is the value of one key, so each change writes all of it. Its data has the fields in the order in
// which they were set: for each the name and the value, each after its length as a varint. Commands work on
// these bytes, and decode only the fields that they need.

// fields reads the data of a hash. Its methods are safe for concurrent use.
type fields struct {
	data  []byte
	index *index
}

// field is one of a hash. Its bytes are data[from:to], which is empty if the hash lacks it.
type field struct {
	name, value []byte
	from, to    int
	exists      bool
}

// size returns the bytes of the field in the data of a hash.
func (f *field) size() int {
	if !f.exists {
		return 0
	}
	var lengths [2 * binary.MaxVarintLen64]byte
	b := binary.AppendUvarint(binary.AppendUvarint(lengths[:0], uint64(len(f.name))), uint64(len(f.value)))
	return len(b) + len(f.name) + len(f.value)
}

// openFields shares the memory of data. The index is one of these very bytes, or nil for a new one.
func openFields(data []byte, known *index) fields {
	if known == nil {
		known = &index{}
	}
	return fields{data, known}
}

// all yields the names and values in their order.
func (f fields) all(yield func(name, value []byte) bool) {
	for rest := f.data; len(rest) > 0; {
		var name, value []byte
		name, value, rest = cutField(rest)
		if !yield(name, value) {
			return
		}
	}
}

// len returns the number of fields.
func (f fields) len() int {
	if n := f.index.count.Load(); n > 0 {
		return int(n)
	}
	n := 0
	for range f.all {
		n++
	}
	f.index.count.Store(int64(n))
	return n
}

// find returns the field with a name. A missing one has its place at the end of the data.
func (f fields) find(name []byte) field {
	if f.index.named != nil {
		return f.index.named[string(name)]
	}
	if f.index.searches.Add(1) > scans {
		return f.lookUp(name)
	}
	for rest := f.data; len(rest) > 0; {
		found, _, next := cutField(rest)
		if bytes.Equal(found, name) {
			return f.at(len(f.data) - len(rest))
		}
		rest = next
	}
	return f.missing(name)
}

func (f fields) at(from int) field {
	name, value, rest := cutField(f.data[from:])
	return field{name: name, value: value, from: from, to: len(f.data) - len(rest), exists: true}
}

func (f fields) missing(name []byte) field {
	return field{name: name, from: len(f.data), to: len(f.data)}
}

// scans is how often some data is searched from its beginning, before it gets a table. Making the table costs
// about as much as these searches, so a value that changes often loses little by it.
const scans = 16

// index is what searches have learned about some data. It does not keep that data in memory.
type index struct {
	searches atomic.Int64
	count    atomic.Int64 // Of the fields, or 0 while it is not known.
	// named, if not nil, takes the place of the data. It has the fields that one read of a draft asks for.
	named map[string]field

	once sync.Once
	seed maphash.Seed
	// table is a hash table with linear probing. A cell has the offset of a field plus 1, or 0 if it is free.
	// A third more cells than fields make it at most about as long as the data.
	table []uint32
	bytes atomic.Int64 // Of the table.
}

// lookUp is find by the table, which its first call makes.
func (f fields) lookUp(name []byte) field {
	f.index.once.Do(f.makeTable)
	if cell := f.cellOf(name); *cell != 0 {
		return f.at(int(*cell) - 1)
	}
	return f.missing(name)
}

func (f fields) makeTable() {
	const cellBytes = 4
	x, n := f.index, f.len()
	x.seed = maphash.MakeSeed()
	x.table = make([]uint32, n+n/3+1)
	x.bytes.Store(int64(cellBytes * len(x.table)))
	for rest := f.data; len(rest) > 0; {
		name, _, next := cutField(rest)
		if cell := f.cellOf(name); *cell == 0 {
			*cell = uint32(len(f.data)-len(rest)) + 1
		}
		rest = next
	}
}

// cellOf returns the cell of a name, or the free one that it would get.
func (f fields) cellOf(name []byte) *uint32 {
	table := f.index.table
	size := uint64(len(table))
	for i := maphash.Bytes(f.index.seed, name) % size; ; i = (i + 1) % size {
		if table[i] == 0 {
			return &table[i]
		}
		if found, _ := cutBytes(f.data[table[i]-1:]); bytes.Equal(found, name) {
			return &table[i]
		}
	}
}

// cutField reads the first field of some data, which is not empty.
func cutField(data []byte) (name, value, rest []byte) {
	const oneByte = 0x80 // A smaller length is its own varint. Most are, and this path is twice as fast.
	if middle := 1 + int(data[0]); data[0] < oneByte && middle < len(data) {
		if end := middle + 1 + int(data[middle]); data[middle] < oneByte && end <= len(data) {
			return data[1:middle:middle], data[middle+1 : end : end], data[end:]
		}
	}
	name, rest = cutBytes(data)
	value, rest = cutBytes(rest)
	return name, value, rest
}

// cutBytes reads bytes that appendBytes wrote. If they are damaged, it returns what is there.
func cutBytes(data []byte) (b, rest []byte) {
	n, size := binary.Uvarint(data)
	if size <= 0 {
		return nil, nil
	}
	data = data[size:]
	n = min(n, uint64(len(data)))
	return data[:n:n], data[n:]
}

func appendBytes(data, b []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(b))), b...)
}

package items

import (
	"unsafe"

	"paxon/kv"
)

// cell is a key with its item. The zero cell is free.
type cell struct {
	hash, version uint64
	record        []byte // The key and then the value. It never changes.
	keyBytes      uint32
	exists        bool
}

func (c *cell) used() bool { return c.version != 0 }

// key shares the memory of the record.
func (c *cell) key() string { return text(c.record[:c.keyBytes]) }

func (c *cell) item() kv.Item {
	if !c.exists {
		return kv.Item{Version: c.version}
	}
	return kv.Item{Exists: true, Version: c.version, Value: c.record[c.keyBytes:len(c.record):len(c.record)]}
}

// bytes returns the size of key and value, or 0 for a key that does not exist.
func (c *cell) bytes() int {
	if !c.exists {
		return 0
	}
	return len(c.record)
}

// text returns bytes that never change as a string, without a copy.
func text(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }

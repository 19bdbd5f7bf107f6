package storage

import (
	"bytes"
	"math"

	"paxon/register"
)

// ReadAt returns the batches from an instance on, in order: as many as fit into maxBytes, and at least
// one. It returns none if from is out of bounds. It ends before a batch that cannot be read, so an error is
// about instance from. The batches must not be changed: those at the end of the history are not copies, see
// Options.TailBytes.
func (h *History) ReadAt(from register.Instance, maxBytes int) ([]register.Value, error) {
	return h.readSome(from, math.MaxInt32, maxBytes)
}

// ReadOwn is ReadAt for a caller that may change the batches.
func (h *History) ReadOwn(from register.Instance, maxBytes int) ([]register.Value, error) {
	shared := max(h.tail.oldest(), uint64(from)) // Earlier ones come from the disk.
	batches, err := h.ReadAt(from, maxBytes)
	for i := shared - uint64(from); i < uint64(len(batches)); i++ {
		batches[i] = bytes.Clone(batches[i])
	}
	return batches, err
}

// readSome is ReadAt for at most so many batches.
func (h *History) readSome(from register.Instance, most, maxBytes int) ([]register.Value, error) {
	if uint64(from) < h.first.Load() || uint64(from) >= h.next.Load() {
		return nil, nil
	}
	var batches []register.Value
	l, left := uint64(from), maxBytes
	for {
		if all, ok := h.tail.read(batches, l, left, len(batches) == 0); ok {
			return all[:min(len(all), most)], nil
		}
		if len(batches) > 0 && left <= 0 || len(batches) == most {
			return batches, nil
		}
		rows, err := h.table.read(l, min(h.tail.oldest(), uint64(from)+uint64(most)), left)
		if err == nil && len(batches) > 0 && int(rows[0].length) > left {
			return batches, nil
		}
		var read []register.Value
		if err == nil {
			read, err = h.readRows(l, rows)
		}
		if uint64(from) < h.first.Load() {
			return nil, nil // It was dropped meanwhile. Its file may be reused, or a row be that of Begin.
		}
		if batches = append(batches, read...); err != nil && len(batches) > 0 {
			return batches, nil
		} else if err != nil {
			return nil, h.files.explain(err)
		}
		l += uint64(len(read))
		for _, b := range read {
			left -= len(b)
		}
	}
}

// readRows reads the batches of some rows into one piece of memory. The first row is that of instance
// from. With an error it returns the batches before it.
func (h *History) readRows(from uint64, rows []row) ([]register.Value, error) {
	size := 0
	for _, r := range rows {
		size += int(r.skip) + int(r.length)
	}
	memory := make([]byte, size)
	batches := make([]register.Value, 0, len(rows))
	r := segmentReader{handles: h.files}
	defer r.close()
	for i, w := range rows {
		n := int(w.skip) + int(w.length)
		batch, err := r.batch(from+uint64(i), w, memory[:n:n])
		if err != nil {
			return batches, err
		}
		memory = memory[n:]
		batches = append(batches, batch)
	}
	return batches, nil
}

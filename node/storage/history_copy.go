package storage

import "paxon/register"

// mostCopies is how many calls of Copy read the disk at a time. Each needs loadBytes, and a thread.
const mostCopies = 16

// Copy is ReadAt for a reader with a fixed buffer. It copies the batch of an instance into p, from an offset
// on, and appends that part of p to parts. Rest is how many bytes of the batch did not fit. If it is 0, whole
// batches follow while p and the capacity of parts have room. Copy appends nothing if from is out of bounds.
func (h *History) Copy(
	parts [][]byte, p []byte, from register.Instance, offset int,
) (_ [][]byte, rest int, err error) {
	l, most := uint64(from), max(cap(parts)-len(parts), 1)
	if l < h.first.Load() || l >= h.next.Load() {
		return parts, 0, nil
	}
	all, rest, found := h.tail.copy(parts, p, l, most, offset)
	if !found {
		all, rest, err = h.copyRows(parts, p, l, most, offset)
	}
	if l < h.first.Load() {
		return parts, 0, nil // It was dropped meanwhile, as in readSome.
	}
	if err != nil && len(all) <= len(parts) { // Otherwise the error is about a later instance.
		return parts, 0, h.files.explain(err)
	}
	return all, rest, nil
}

// copy is Copy of at most so many batches. It returns false if the instance is below the tail.
func (t *tail) copy(parts [][]byte, p []byte, from uint64, most, offset int) (_ [][]byte, rest int, _ bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if from < t.first {
		return parts, 0, false
	}
	for l := from; l < min(t.next, from+uint64(most)) && rest == 0; l, offset = l+1, 0 {
		batch := t.ring[l&uint64(len(t.ring)-1)]
		if l > from && len(batch) > len(p) {
			break
		}
		batch = batch[min(offset, len(batch)):]
		n := copy(p, batch)
		parts, p, rest = append(parts, p[:n:n]), p[n:], len(batch)-n
	}
	return parts, rest, true
}

// copyRows is Copy of at most so many batches from the disk. With an error it returns those before it.
func (h *History) copyRows(
	parts [][]byte, p []byte, from uint64, most, offset int,
) (_ [][]byte, rest int, _ error) {
	h.copying <- struct{}{}
	defer func() { <-h.copying }()
	rows, err := h.table.read(from, min(h.tail.oldest(), from+uint64(most)), len(p))
	if err != nil {
		return nil, 0, err
	}
	r := segmentReader{handles: h.files}
	defer r.close()
	var head []byte
	for i, w := range rows {
		if offset == 0 { // The head of the entry shows that the row is right.
			head = append(head[:0], make([]byte, w.skip)...)
			if _, err := r.batch(from+uint64(i), w, head); err != nil {
				return parts, 0, err
			}
		}
		left := max(int(w.length)-offset, 0)
		n := min(left, len(p))
		if n > 0 {
			if err := r.read(w.segment, p[:n], behind(w.offset, int64(w.skip)+int64(offset))); err != nil {
				return parts, 0, err
			}
		}
		parts, p, rest, offset = append(parts, p[:n:n]), p[n:], left-n, 0
	}
	return parts, rest, nil
}

// behind returns where a record goes on, n bytes of payload behind an offset of its file.
func behind(at, n int64) int64 {
	const payload = blockBytes - headerBytes
	first := blockBytes - at%blockBytes
	if n < first {
		return at + n
	}
	return at + first + (n-first)/payload*blockBytes + headerBytes + (n-first)%payload
}

package storage

const (
	// paddedBytes is the mean size of forces from which a used file is not filled with zeros again. Padding
	// then takes an eighth of the file or less, on average.
	paddedBytes = 16 << 10
	// wastesWith is the part of a segment, one in so many, that small forces may fill with padding.
	wastesWith = 64
	// leastPadding is the length of a record with an empty batch.
	leastPadding = headerBytes + keyBytes + 1
)

// pad fills the last page with batches of instance 0, which no row names. So no later force writes that page.
// If no batch fits exactly, the padding takes the next page too.
func (l *forcedLog) pad() {
	l.endRecord()
	var zeros [pageBytes]byte
	from := l.w.position()
	for at := from; at%pageBytes != 0 && at+sizeOf(0) <= l.size; at = l.w.position() {
		end := min(roundUp(at, pageBytes), l.size)
		n := max(end-at-leastPadding, 0)
		if n >= 128 {
			n-- // The length takes two bytes.
		}
		l.w.beginRecord()
		writeEntry(&l.w, &entry{kind: kindBatch, value: zeros[:n]})
		l.w.endRecord()
	}
	l.padding += l.w.position() - from
}

// witness notes behind the last force of a padded segment that it is durable. So a start notices later damage
// to that force, although old bytes there look like an unfinished write.
func (l *forcedLog) witness() error {
	if l.padded && l.durable() && l.w.synced+headerBytes <= l.size {
		l.w.witness()
	}
	return l.w.err
}

// worthPadding reports whether the forces of the active segment are so large that padding is cheap.
func (l *forcedLog) worthPadding() bool {
	least := l.spares.paddedBytes
	if l.tight {
		least *= 4
	}
	return l.w.position() >= l.forces*least
}

// wasteful reports whether the active segment should end early, because its forces have become small.
func (l *forcedLog) wasteful() bool { return l.padding > l.size/wastesWith && !l.worthPadding() }

package handover

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"iter"
	"os"
	"time"

	"paxon/kv"
)

// The journal has what has happened since the file was written.
const (
	journalSuffix = ".journal"
	journalHeader = "LIFETIMES-JOURNAL\x01"
)

// journalHead returns the beginning of the journal that continues the file with a checksum.
func journalHead(sum []byte) []byte { return append([]byte(journalHeader), sum...) }

// appendRecord adds a record to a journal that exists. It calls passed after the last lifetime.
func appendRecord(path string, news iter.Seq[kv.Lifetime], passed func() time.Duration) (err error) {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	sum := crc32.NewIEEE()
	if err := writeAnswer(io.MultiWriter(f, sum), news); err != nil {
		return err
	}
	end := binary.BigEndian.AppendUint64(nil, uint64(passed()))
	_, _ = sum.Write(end) // It never fails.
	if _, err := f.Write(sum.Sum(end)); err != nil {
		return err
	}
	return f.Sync()
}

// record is an answer, and the time between the answer before it and its own end.
type record struct {
	answer []byte
	passed time.Duration
}

// records returns those of a journal up to the first that is cut or damaged. A journal that continues another
// file has none: a crash or an earlier build has left it behind.
func records(journal, head []byte) (all []record) {
	rest, continues := bytes.CutPrefix(journal, head)
	for continues {
		r := bytes.NewReader(rest)
		err := readEntries(r, func(kv.Lifetime) {})
		answer := len(rest) - r.Len()
		end := answer + 8
		if err != nil || len(rest) < end+crc32.Size || !isSealed(rest[:end+crc32.Size]) {
			break
		}
		all = append(all, record{rest[:answer], time.Duration(binary.BigEndian.Uint64(rest[answer:]))})
		rest = rest[end+crc32.Size:]
	}
	return all
}

// isSealed reports whether some bytes end with their checksum.
func isSealed(b []byte) bool {
	end := len(b) - crc32.Size
	return end >= 0 && crc32.ChecksumIEEE(b[:end]) == binary.BigEndian.Uint32(b[end:])
}

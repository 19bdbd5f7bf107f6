package handover

import (
	"bufio"
	"encoding/binary"
	"fmt"
	"io"
	"iter"
	"net"
	"time"

	"paxon/kv"
)

const (
	header       = "LIFETIMES\x01"
	requestBytes = 64
	entryBytes   = 3*8 + 4
	tagEnd       = 0
	tagEntry     = 1
	// maxKey is the longest key that is told. Package kv/redis takes 64 KiB by default.
	maxKey = 1 << 20
	// silence is how long a peer may take for a connection, and for each further step of a transfer.
	silence = 2 * time.Second
)

// line is a connection that fails after silence.
type line struct{ conn net.Conn }

// Read implements io.Reader.
func (l line) Read(p []byte) (int, error) {
	_ = l.conn.SetReadDeadline(time.Now().Add(silence)) // It fails on a closed connection, as Read does.
	return l.conn.Read(p)
}

// Write implements io.Writer.
func (l line) Write(p []byte) (int, error) {
	_ = l.conn.SetWriteDeadline(time.Now().Add(silence)) // As in Read.
	return l.conn.Write(p)
}

func writeRequest(w io.Writer) error {
	request := make([]byte, requestBytes)
	copy(request, header)
	_, err := w.Write(request)
	return err
}

// readHeader reads n bytes, which must begin with the header.
func readHeader(r io.Reader, n int) error {
	b := make([]byte, n)
	if _, err := io.ReadFull(r, b); err != nil {
		return err
	}
	if came := string(b[:len(header)]); came != header {
		return fmt.Errorf("the peer has sent %q, expected %q: run the same build everywhere", came, header)
	}
	return nil
}

func writeAnswer(to io.Writer, all iter.Seq[kv.Lifetime]) error {
	w := bufio.NewWriter(to)
	_, _ = w.WriteString(header) // Later calls return its error.
	for l := range all {
		if len(l.Key) > maxKey {
			continue
		}
		b := append(w.AvailableBuffer(), tagEntry)
		for _, n := range [...]uint64{l.Version, l.ID, uint64(l.Left)} {
			b = binary.BigEndian.AppendUint64(b, n)
		}
		b = binary.BigEndian.AppendUint32(b, uint32(len(l.Key)))
		if _, err := w.Write(append(b, l.Key...)); err != nil {
			return err
		}
	}
	_ = w.WriteByte(tagEnd) // As above.
	return w.Flush()
}

// readAnswer calls learn with each entry as it arrives.
func readAnswer(from io.Reader, learn func(kv.Lifetime)) error {
	return readEntries(bufio.NewReader(from), learn)
}

// byteReader is a reader for which short reads are cheap.
type byteReader interface {
	io.Reader
	io.ByteReader
}

// readEntries is readAnswer, and reads nothing beyond the answer.
func readEntries(r byteReader, learn func(kv.Lifetime)) error {
	if err := readHeader(r, len(header)); err != nil {
		return err
	}
	for b := make([]byte, entryBytes); ; {
		tag, err := r.ReadByte()
		if err != nil || tag == tagEnd {
			return err
		}
		if _, err := io.ReadFull(r, b); err != nil {
			return err
		}
		order := binary.BigEndian
		left, length := order.Uint64(b[16:]), order.Uint32(b[24:])
		if tag != tagEntry || left > uint64(kv.MaxTTL) || length > maxKey {
			return fmt.Errorf("an entry has the tag %d, %d ns and a key of %d bytes, expected %d, at most "+
				"%d and at most %d: run the same build everywhere",
				tag, left, length, tagEntry, uint64(kv.MaxTTL), maxKey)
		}
		key := make([]byte, length)
		if _, err := io.ReadFull(r, key); err != nil {
			return err
		}
		learn(kv.Lifetime{
			Key: string(key), Version: order.Uint64(b), ID: order.Uint64(b[8:]), Left: time.Duration(left),
		})
	}
}

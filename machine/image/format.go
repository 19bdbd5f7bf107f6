package image

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"slices"

	"paxon/machine/state"
	"paxon/register"
)

const (
	magic         = "PAXONIMG"
	formatVersion = 1
	preambleBytes = int64(len(magic)) + 4 + sumBytes
	labelBytes    = 8 + 4 + 4 // Without the name.

	maxCluster = 255     // In bytes.
	maxHead    = 1 << 30 // In bytes.
)

// Write writes an image to w: a head of up to 1 GiB, and the bytes that body writes. After an error the
// bytes in w are no image.
func Write(
	w io.Writer, cluster string, next register.Instance, head []byte, body func(io.Writer) error,
) (state.Base, error) {
	if len(cluster) > maxCluster || len(head) > maxHead {
		return state.Base{}, fmt.Errorf("snapshot: %s", tooLong(int64(len(cluster)), int64(len(head))))
	}
	label := binary.BigEndian.AppendUint64(nil, uint64(next))
	label = binary.BigEndian.AppendUint32(label, uint32(len(cluster)))
	label = binary.BigEndian.AppendUint32(label, uint32(len(head)))
	blocks := &blockWriter{to: w}
	blocks.emit(preamble(formatVersion))
	for _, part := range [][]byte{label, []byte(cluster), head} {
		_, _ = blocks.Write(part) // The error stays. Body must run all the same, to release its snapshot.
	}
	if err := body(blocks); err != nil {
		return state.Base{}, cmp.Or(blocks.err, err)
	}
	if err := blocks.end(); err != nil {
		return state.Base{}, err
	}
	return state.Base{Next: next, Size: blocks.at.offset, Sum: blocks.at.sum}, nil
}

// Read calls read with the image in r, and reads no byte beyond it. Body yields no unchecked byte, and
// io.EOF only at the verified end. If read returns nil before that, Read checks the rest. Any damage that is
// found gives an error that matches state.ErrDamaged, whatever read returns.
func Read(
	r io.Reader, read func(cluster string, next register.Instance, head []byte, body io.Reader) error,
) (state.Base, error) {
	d, err := decode(r, position{})
	if err == nil {
		err = d.yield(func(head []byte, body io.Reader) error { return read(d.cluster, d.next, head, body) })
	}
	if err == nil {
		_, err = io.Copy(io.Discard, &d.blocks)
	}
	if err != nil {
		return state.Base{}, err
	}
	return state.Base{Next: d.next, Size: d.blocks.at.offset, Sum: d.blocks.at.sum}, nil
}

// decoder is an image that was read up to its head.
type decoder struct {
	blocks    blockReader
	cluster   string
	next      register.Instance
	headBytes int
}

// decode reads an image up to its head. The image must end at end, unless that is zero.
func decode(r io.Reader, end position) (*decoder, error) {
	at, err := readPreamble(r)
	if err != nil {
		return nil, err
	}
	d := &decoder{blocks: blockReader{from: r, at: at, end: end}}
	label, err := d.take(labelBytes)
	if err != nil {
		return nil, err
	}
	name, head := binary.BigEndian.Uint32(label[8:]), binary.BigEndian.Uint32(label[12:])
	if name > maxCluster || head > maxHead {
		return nil, at.damaged("%s", tooLong(int64(name), int64(head)))
	}
	cluster, err := d.take(int(name))
	d.next = register.Instance(binary.BigEndian.Uint64(label))
	d.cluster, d.headBytes = string(cluster), int(head)
	return d, err
}

// yield calls read with the head and the body. An error of the body counts before that of read.
func (d *decoder) yield(read func(head []byte, body io.Reader) error) error {
	head, err := d.take(d.headBytes)
	if err == nil {
		err = read(head, &d.blocks)
	}
	return cmp.Or(d.blocks.err, err)
}

// take reads n bytes of content. Its memory grows with the bytes that have come.
func (d *decoder) take(n int) ([]byte, error) {
	p := []byte{}
	for len(p) < n {
		had := len(p)
		more := min(n-had, max(3*had, contentBytes))
		p = slices.Grow(p, more)[:had+more]
		if err := d.blocks.at.fill(&d.blocks, p[had:]); err != nil {
			return nil, err
		}
	}
	return p, nil
}

func preamble(version uint32) []byte {
	return position{}.appendSum(binary.BigEndian.AppendUint32([]byte(magic), version))
}

// readPreamble returns the position of the first block.
func readPreamble(r io.Reader) (at position, err error) {
	p := make([]byte, preambleBytes)
	if err := at.fill(r, p); err != nil {
		return at, err
	}
	if came := string(p[:len(magic)]); came != magic {
		return at, at.damaged("%q, expected %q, as each snapshot begins", came, magic)
	}
	if err := at.verify(p); err != nil {
		return at, err
	}
	if came := binary.BigEndian.Uint32(p[len(magic):]); came != formatVersion {
		return at, fmt.Errorf("a snapshot of format %d, expected format %d: run the build that wrote it",
			came, formatVersion)
	}
	return at.behind(p), nil
}

func tooLong(cluster, head int64) string {
	return fmt.Sprintf("a cluster name of %d bytes and a head of %d, expected at most %d and %d",
		cluster, head, maxCluster, maxHead)
}

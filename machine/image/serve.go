package image

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/machine/state"
)

// Serve answers one Fetch. The error matches state.ErrDamaged if the image is missing, or is damaged and now
// set aside. The caller closes conn.
func (s *Store) Serve(conn net.Conn) error {
	return s.transfer(context.Background(), conn, func(context.Context) error {
		l := line{conn, s.options.Silence, new(atomic.Int64)}
		var r request
		if err := binary.Read(l, binary.BigEndian, &r); err != nil {
			return explain("no FETCH came", err)
		}
		if r.Tag != tagFetch || r.Offset >= r.Base.Size || r.Offset != blockStart(r.Offset) {
			return fmt.Errorf("snapshot: the request %q for byte %d of %v, expected a FETCH of a block: "+
				"run the same build everywhere", r.Tag, r.Offset, r.Base)
		}
		err := s.use(r.Base, func(f vfs.File) error { return send(s.paced(l), f, r) })
		if errors.Is(err, state.ErrDamaged) {
			_, _ = l.Write([]byte{tagGone}) // If it is lost, the fetcher sees the end of the connection.
		}
		return err
	})
}

// send writes the CHUNKs that r asks for.
func send(w io.Writer, f vfs.File, r request) error {
	blocks, err := blocksAt(f, r.Offset, r.Base.Size)
	blocks.end = endOf(r.Base)
	for err == nil && !blocks.ended {
		if err = blocks.next(); err == nil {
			_, err = (&net.Buffers{{tagChunk}, blocks.block}).WriteTo(w)
		}
	}
	return err
}

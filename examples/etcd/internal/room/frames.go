package room

import "encoding/binary"

// These are from RFC 9113, and from gRPC's protocol.
const (
	prefaceBytes = 24
	headerBytes  = 9
	prefixBytes  = 5 // A flag and the length, before each message.

	frameData, frameHeaders, frameReset = 0, 1, 3
	flagEnd, flagPadded                 = 0x1, 0x8
)

// frames follows the frames in one direction of a connection. It checks nothing, because gRPC does.
type frames struct {
	header  [headerBytes]byte
	got     int // Bytes of the header.
	skip    int // Bytes of the preface.
	left    int // Bytes of the payload.
	padding int // It is -1 before the byte that tells it.
}

func (f *frames) kind() byte         { return f.header[3] }
func (f *frames) has(flag byte) bool { return f.header[4]&flag != 0 }
func (f *frames) stream() uint32     { return binary.BigEndian.Uint32(f.header[5:]) &^ (1 << 31) }

// follow gets the next bytes. It calls data with each part of the data of a DATA frame, and end after each
// frame. Both may ask for the frame's header.
func (f *frames) follow(b []byte, data func([]byte), end func()) {
	for len(b) > 0 {
		var n int
		switch {
		case f.skip > 0:
			n = min(len(b), f.skip)
			f.skip -= n
		case f.got < headerBytes:
			n = copy(f.header[f.got:], b)
			f.got += n
			f.left, f.padding = int(binary.BigEndian.Uint32(f.header[:])>>8), 0
			if f.kind() == frameData && f.has(flagPadded) {
				f.padding = -1
			}
		case f.padding < 0:
			n, f.padding, f.left = 1, int(b[0]), f.left-1
		default:
			n = min(len(b), f.left)
			if useful := min(n, f.left-f.padding); f.kind() == frameData && useful > 0 {
				data(b[:useful])
			}
			f.left -= n
		}
		if b = b[n:]; f.got == headerBytes && f.left == 0 {
			end()
			f.got = 0
		}
	}
}

// requestReader follows the messages in the data of one stream.
type requestReader struct {
	prefix [prefixBytes]byte
	got    int // Bytes of the prefix.
	left   int // Bytes of the message.
}

func (r *requestReader) begun() bool { return r.got > 0 }

// next takes bytes of a prefix or of a message, and returns how many. It reports the end of either.
func (r *requestReader) next(b []byte) (n int, announced, whole bool) {
	if r.got < prefixBytes {
		n = copy(r.prefix[r.got:], b)
		r.got += n
		r.left = int(min(binary.BigEndian.Uint32(r.prefix[1:]), 1<<29))
		announced = r.got == prefixBytes
	} else {
		n = min(len(b), r.left)
		r.left -= n
	}
	if whole = r.got == prefixBytes && r.left == 0; whole {
		r.got = 0
	}
	return n, announced, whole
}

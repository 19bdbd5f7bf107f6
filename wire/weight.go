package wire

import (
	"fmt"
)

// Bounded returns a codec that rejects a value whose lists would take more than so many bytes of memory. An
// element of one byte can take 24, so that the size of an input is too loose a bound for a sender that lies.
// Strings and byte slices do not count: they take no more than in the input.
func (c *Codec) Bounded(bytes int) *Codec {
	bounded := *c
	bounded.bound = bytes
	return &bounded
}

// overweight returns an error if a body is invalid, or exceeds the bound. It reads only long bodies.
func (c *Codec) overweight(l *layout, body []byte, total int) *DecodeError {
	if c.bound == 0 || l.growth == 0 || len(body) <= c.bound/l.growth {
		return nil
	}
	if _, bad := l.check(body, total); bad != nil {
		return bad
	}
	if weight, _ := l.weigh(body); weight > uint64(c.bound) {
		return (&DecodeError{
			Came:     fmt.Sprintf("lists that would take %d bytes of memory", weight),
			Expected: fmt.Sprintf("at most %d", c.bound),
		}).at(l.name, total-len(body))
	}
	return nil
}

// weigh returns the memory for the lists of a value that check has accepted, and the bytes after the value.
func (l *layout) weigh(b []byte) (weight uint64, rest []byte) {
	if l.growth == 0 || b[0] == formNil {
		rest, _ = l.check(b, len(b))
		return 0, rest
	}
	n, rest, _ := readArrayHeader(b)
	for i := range n {
		part := l.extra
		switch {
		case l.shape == shapeSlice:
			part = l.elem
			weight += uint64(l.size)
		case i < len(l.fields):
			part = l.fields[i].layout
		}
		var more uint64
		more, rest = part.weigh(rest)
		weight += more
	}
	return weight, rest
}

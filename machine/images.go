package machine

import (
	"cmp"
	"io"

	"paxon/machine/internal/imaging"
	"paxon/machine/state"
	"paxon/register"
)

// MapImage copies a map, and returns a snapshot of the copy for RestoreMap. Equal maps give equal bytes, as a
// variant with liars demands. Strings keep all their bytes, whereas encoding/json replaces those that are no
// UTF-8.
//
// A value may be a number, a string, a time, a type with MarshalBinary and UnmarshalBinary, or a slice, map,
// pointer or struct of such values. A time keeps its zone, and a local one its offset. A writer that is a
// hash.Hash gets no zones. Two pointers to one value are restored as two values. An embedded pointer that is
// nil may be restored as a zero struct. The option omitempty restores an empty slice or map as nil. It
// restores a value such as a decimal of 0.00 as zero, if the type's own method Equal takes both for equal. A
// pointer that is not nil never comes back as nil.
//
// The snapshot fails for a value that would come back changed or not at all, and the replica keeps its
// history. Examples are an unexported field, a struct in an interface, a cycle, and a field whose name a
// later field has too. The replica warns once of a number or a list in an interface. The tag `msgpack:"-"`
// exempts a field, and `msgpack:",exported"` the unexported fields within it. A change that an error advises
// may alter the bytes. With Config.DigestEvery, follow "Change the bytes of a snapshot" in docs/upgrade.md.
//
// The copy is deep, so Apply may change values in place. But it shares each []byte and json.RawMessage of a
// type without maps, pointers and interfaces, once the unwritten images of that type of map have copied
// 4 MiB. If Apply changes such bytes before they are written, that snapshot fails, and the process copies
// them for all later ones.
func MapImage[M ~map[K]V, K cmp.Ordered, V any](m M) Image { return imaging.OfMap(m) }

// RestoreMap replaces the entries of a map, which must not be nil, by those of a MapImage. That image must be
// the rest of r. RestoreMap also reads a map that encoding/gob has written, so a program can change over.
//
// The values may have gained or lost fields since the image. RestoreMap fails for a number that no longer
// fits its type, for an unexported field, and for a field that is renamed without a tag for its old name. A
// build that removes one field and adds another must declare the first: _ struct{} `msgpack:"Old"`.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	return imaging.RestoreMap(m, r)
}

// warning gives the body of an image the log of the replica.
func (h *host) warning(write state.ImageWriter) state.ImageWriter {
	return func(next register.Instance, head []byte, body func(io.Writer) error) (state.Base, error) {
		return write(next, head, func(w io.Writer) error {
			return body(imaging.Warning(w, h.node.Log(), &h.counts.warned))
		})
	}
}

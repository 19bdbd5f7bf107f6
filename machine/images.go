package machine

import (
	"cmp"
	"io"

	"paxon/machine/internal/imaging"
	"paxon/machine/internal/untyped"
)

// StructImage copies a struct, and returns a snapshot of the copy for RestoreStruct. The copy is deep, so
// Apply may go on and change values in place. Equal states that share the same memory give equal bytes.
//
// A field may be a number, a string of any bytes, a time, a type with MarshalBinary and UnmarshalBinary, or a
// slice, map, pointer or struct of such values. What shares memory comes back shared. An interface may hold
// numbers, strings, times, and slices and maps of these. An error keeps only its text. Locks are left out. So
// are the unexported channels and functions of the struct itself, and of the structs that it has by value,
// because a restore leaves those in place.
//
// The snapshot fails for a value that would not come back, such as any other unexported field, a struct in an
// interface, or a time in a named zone as a key. Its error names the field, and the replica keeps its
// history. These tags change what is stored:
//
//	`msgpack:"-"`            the field is not stored, and a restore keeps it
//	`msgpack:"-,reset"`      the field is not stored, and a restore makes it zero or an empty map
//	`msgpack:",exported"`    the unexported fields within the field are not stored
//	`msgpack:",immutable"`   what the field refers to never changes, so it need not come back shared; on a
//	                         field _ struct{}, it says so of each pointer to that struct
//
// docs/limits.md lists what no snapshot can notice. A change that an error advises may alter the bytes. With
// Config.DigestEvery, follow "Change the bytes of a snapshot" in docs/upgrade.md.
//
// Call it on the goroutine of Snapshot or of its Image. A replica otherwise gets an earlier format with
// stricter rules, as it does in a variant with liars: see "The earlier format" in machine/README.md.
//
// The copy shares each []byte and json.RawMessage in the values of a map, if their type has no maps, pointers
// and interfaces, and once the unwritten images of that type of map have copied 4 MiB. If Apply changes such
// bytes before they are written, that snapshot fails, and the process copies them for all later ones.
func StructImage[S any](state *S) Image { return imaging.OfStruct(state) }

// RestoreStruct replaces the stored fields of a struct by those of a StructImage. It leaves the struct's own
// locks, channels, functions and fields with the tag `msgpack:"-"` as they are. Behind a pointer, or in a map
// or a slice, such fields are zero afterwards. It also reads a struct that encoding/gob has written, so a
// program can change over. It takes no byte of r beyond the image, so r should have a buffer, as the reader
// that a machine gets has.
//
// The types may have changed since the image. An added field gets the value that it has in a new machine:
// the one it had when StructImage or RestoreStruct first saw this struct. In the values of a map or a slice,
// and after an image of gob, it is zero. An added map of the struct itself, or of a struct within it, is
// empty instead of nil.
//
// RestoreStruct fails for a stored value that no field takes, unless that value is zero. So a renamed field
// needs a tag with its old name, and a removed one a declaration: _ struct{} `msgpack:"Old"`. It also fails
// for a value that its present type cannot take, and for an unexported field.
func RestoreStruct[S any](state *S, r io.Reader) error { return imaging.RestoreStruct(state, r) }

// ErrOtherImage says that RestoreStruct has met a snapshot of neither StructImage nor encoding/gob. The
// struct is then zero, with empty maps, so that a program can go on to read its earlier format into it.
var ErrOtherImage = untyped.ErrOtherImage

// MapImage is StructImage for a state that is one map. RestoreMap reads its snapshot. Of two calls, neither
// sees the memory that their maps share, so put several maps into a struct.
func MapImage[M ~map[K]V, K cmp.Ordered, V any](m M) Image { return imaging.OfMap(m) }

// RestoreMap is RestoreStruct for a MapImage, or for a map that encoding/gob has written. It replaces the
// entries of the map, which must not be nil.
func RestoreMap[M ~map[K]V, K cmp.Ordered, V any](m M, r io.Reader) error {
	return imaging.RestoreMap(m, r)
}

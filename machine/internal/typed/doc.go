// Package typed is format 2 of StructImage and MapImage. It writes a state by the kinds of Go, and stores a
// description of the types. It follows four rules:
//
//  1. A snapshot begins with its types, and a restore compares them with the present ones.
//  2. Pointers, maps and slices that share memory come back shared.
//  3. What a type's own methods write is read back. Exported fields that they change are stored as well.
//  4. Bytes go only to the counterpart of the method that wrote them. Only a text may change its type.
//
// Commands wait only while the state is copied (copy.go). The search for shared memory (places.go) and the
// encoding (write.go) work on that copy.
//
// # Format
//
// A snapshot is a mark, and then chunks. Each chunk begins with its length in four bytes, and an empty one is
// the last. So a restore takes no byte beyond the end. The chunks hold the types (types.go), and then a
// pointer to the state. All numbers are varints, and a text is its length and its bytes.
//
//	bool, int, uint   a number
//	byte              itself
//	float             the bits of a float64 in the reverse order of their bytes, as a number
//	string            a text
//	time              seconds since the year 1, nanoseconds, and the zone: see time.go
//	struct, array     the fields or elements, or a zero byte if there are none
//	pointer, slice    a head, a place if the head says "shared", and then the value or the elements
//	map               a head, and then each key and its value, in the order of the keys' hashes
//	interface         a text that names the type, and then the value: see held.go
//	error             0 for nil, or 1 and its text
//	coded             a type with its own methods: see coded.go
//	lock, unset       0, or 1 for a pointer to a lock that is not nil
//
// A head is 0 for nil. It is 1 for a shared pointer or map that has occurred before, and the number of that
// occurrence follows. Otherwise it is twice the length plus 2, and 1 more if the memory is shared.
// A place says where in the shared memory a pointer or a slice begins: see places.go.
//
// A writer that is a hash.Hash gets only a digest of the state, as digest.go describes.
package typed

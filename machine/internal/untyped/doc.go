// Package untyped is format 1 of StructImage and MapImage, which names no types. The library for MessagePack
// does all encoding and decoding, and this package finds what it would lose.
//
// The package gets no further changes, because replicas of earlier builds compare its bytes. Its reader stays
// for stored snapshots, and so does its check of unexported fields. Its writer is for clusters that cannot
// use package typed yet.
package untyped

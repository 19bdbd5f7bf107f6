// Package imaging copies, writes and restores the state of a machine, for the helpers of package machine.
// The library for MessagePack does all encoding and decoding. This package finds what it would lose.
package imaging

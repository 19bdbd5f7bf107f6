// Package wire encodes Go values as MessagePack, and decodes them: messages for the links, and records for
// the disk.
//
//	Implements   the bytes of messages, records and packets
//	Uses         one of two independent MessagePack libraries (Kind)
//	Requests     New(kind, types), Append(v), Decode(b), AppendPacket(p), DecodePacket(b, share),
//	             Fingerprint(), Types(), Added(), Tag(v), Bounded(bytes); AppendApart and
//	             AppendPacketPieces, which do not copy long values
//
// Properties:
//
//	W1 Round trip   Decode(Append(v)) = v, for every value of the types given to New
//	W2 One form     if Decode accepts b, then Append of the decoded value gives b again
//	W3 Agreement    both kinds write the same bytes, and each reads what the other wrote
//	W4 Strictness   any other input is a DecodeError: no panic, no partly filled value, and no
//	                allocation out of proportion to the input
//	W5 No alias     a value from Decode shares no memory with the input; in one from DecodePacket,
//	                only byte slices of at least share bytes may do so, and a result says whether one does
//	W6 Growth       an added type changes neither the fingerprint nor the bytes of any other type
//
// Assumptions: both sides list the same types in the same order. Equal fingerprints show that. Added types
// are the exception: each has a fixed tag and a fingerprint of its own, and one side may lack it.
//
// The bytes:
//
//	value    [tag, body]                        tag: the position in the list of New, or that of Added
//	body     [field, field, ...]                the fields of the struct, in order
//	packet   [from, to, seq, base, ack, value]  or nil in the place of the value
//
// A field of a struct may be an integer, a bool, a string, a byte slice, a slice, or a struct of these.
// Integers have their shortest form, and byte slices are bin. A named type is encoded like its underlying
// type. A nil slice stays nil, and an empty one stays empty. Protocol packages need no struct tags and no
// methods. New refuses a field that is embedded or not exported.
//
// Every input is first checked against the layout of its type, in one pass without allocation. Only then the
// library gets it. The libraries are lenient in different ways; the check makes both equally strict, and
// keeps lengths from outside away from allocations.
//
// Types that are sent or stored for every batch are encoded and decoded without a library, to the same bytes
// (byhand.go). If that fails for an input, the check finds the reason. Heartbeats are done so, too: they
// alone have a field that may be missing (byhand_heartbeat.go).
//
// AppendPacketPieces and DecodePacket need no library for any other type with a byte slice either, such as a
// season's own message. They follow its layout, and copy no long value (bylayout.go). Only a Bounded codec
// still decodes these types by the library.
package wire

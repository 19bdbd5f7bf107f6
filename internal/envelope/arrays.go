package envelope

import (
	"math"

	"github.com/vmihailenco/msgpack/v5/msgpcode"

	"paxon/internal/pack"
	"paxon/register"
	"paxon/tob"
)

// A decoder of MessagePack that reads from a stream costs more for each message than its broadcast. So the
// Parse functions read the usual forms straight from a buffer. Each returns the length of the array that b
// begins with. The length is 0 if the array is incomplete, unusual or invalid: the caller then leaves it to
// the decoder. The results alias b.

// AppendMessage appends a message of a stream up to its payload, which has size bytes. The payload must
// follow, and then AppendSignature if the message is signed.
func AppendMessage(b []byte, sequence uint64, size int, signed bool) []byte {
	array := msgpcode.FixedArrayLow | 2
	if signed {
		array++
	}
	return pack.AppendBinHeader(pack.AppendUint(append(b, array), sequence), size)
}

// AppendSignature appends the last element of a signed message.
func AppendSignature(b, signature []byte) []byte {
	return append(pack.AppendBinHeader(b, len(signature)), signature...)
}

// ParseMessage reads a message without a signature.
func ParseMessage(b []byte) (sequence uint64, payload []byte, length int) {
	sequence, at := uintAt(b, arrayAt(b, 2))
	if payload, at = bytesAt(b, at); at == none {
		return 0, nil, 0
	}
	return sequence, payload, at
}

// AppendAnswer appends the answer to a message of a stream.
func AppendAnswer(b []byte, sequence uint64, status string, at tob.Position) []byte {
	b = pack.AppendUint(append(b, msgpcode.FixedArrayLow|4), sequence)
	return appendPosition(appendString(b, status), at)
}

// ParseAnswer reads the answer to a message.
func ParseAnswer(b []byte) (sequence uint64, status []byte, p tob.Position, length int) {
	sequence, at := uintAt(b, arrayAt(b, 4))
	status, at = bytesAt(b, at)
	if p, at = positionAt(b, at); at == none {
		return 0, nil, tob.Position{}, 0
	}
	return sequence, status, p, at
}

// AppendDelivery appends a delivery up to its payload, which has size bytes and must follow.
func AppendDelivery(b []byte, at tob.Position, client string, sequence uint64, size int) []byte {
	b = appendString(appendPosition(append(b, msgpcode.FixedArrayLow|5), at), client)
	return pack.AppendBinHeader(pack.AppendUint(b, sequence), size)
}

// ParseDelivery reads a delivery.
func ParseDelivery(b []byte) (p tob.Position, client []byte, sequence uint64, payload []byte, length int) {
	p, at := positionAt(b, arrayAt(b, 5))
	client, at = bytesAt(b, at)
	sequence, at = uintAt(b, at)
	if payload, at = bytesAt(b, at); at == none {
		return tob.Position{}, nil, 0, nil, 0
	}
	return p, client, sequence, payload, at
}

func appendPosition(b []byte, p tob.Position) []byte {
	return pack.AppendUint(pack.AppendUint(b, uint64(p.Instance)), uint64(p.Offset))
}

func positionAt(b []byte, at int) (p tob.Position, next int) {
	instance, at := uintAt(b, at)
	offset, at := uintAt(b, at)
	if offset > math.MaxUint32 {
		return tob.Position{}, none
	}
	return tob.Position{Instance: register.Instance(instance), Offset: uint32(offset)}, at
}

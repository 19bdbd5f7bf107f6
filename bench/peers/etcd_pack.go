package main

import (
	"encoding/binary"

	"paxon/bench"
)

// etcdPack is the most bytes of a packed entry, as of a frame of Paxon. A single payload may be longer.
const etcdPack = 256 << 10

// pack makes the data of an entry from the first messages, and returns the others. Each payload follows its
// length.
func pack(messages []*bench.Message) (data []byte, rest []*bench.Message) {
	count, size := 0, 0
	for _, m := range messages {
		with := size + binary.MaxVarintLen32 + len(m.Payload)
		if count > 0 && with > etcdPack {
			break
		}
		count, size = count+1, with
	}
	data = make([]byte, 0, size)
	for _, m := range messages[:count] {
		data = appendPacked(data, m.Payload)
	}
	return data, messages[count:]
}

func appendPacked(data, payload []byte) []byte {
	return append(binary.AppendUvarint(data, uint64(len(payload))), payload...)
}

// unpack returns the first payload of packed data, and the data behind it.
func unpack(data []byte) (payload, rest []byte) {
	size, at := binary.Uvarint(data)
	end := at + int(size)
	return data[at:end:end], data[end:]
}

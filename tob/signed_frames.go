package tob

import (
	"iter"

	"paxon/process"
)

// AppendSignedRun is AppendRun with Parts.Wary. The key must be that of the client.
func AppendSignedRun(b []byte, c Client, sequence uint64, payloads [][]byte, key process.Signer) []byte {
	frame, _ := runOf(c, sequence, payloads...).signedBy(key)
	return append(b, frame...)
}

// Frames iterates over the frames of a batch, each with its client. It ends at the first bytes that are no
// frame.
func Frames(batch []byte) iter.Seq2[Client, []byte] {
	return func(yield func(Client, []byte) bool) {
		for len(batch) > 0 {
			r, err := parseRun(batch)
			if err != nil || !yield(r.client, r.frame) {
				return
			}
			batch = batch[len(r.frame):]
		}
	}
}

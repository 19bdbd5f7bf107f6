package sim

import (
	"encoding/binary"

	"paxon/process"
	"paxon/sim/liar"
)

// clientKeys is how many keys of outside clients a simulated cluster knows, from process.FirstClientKey on.
const clientKeys = 64

// signatureBytes is the length of a simulated signature.
const signatureBytes = 8

// Signer is the simulated key of a process or of an outside client, in a cluster of so many processes. The
// cluster knows 64 keys of clients, from process.FirstClientKey on.
//
// A signature is a hash of the key's ID and the statement. It takes nanoseconds, and it is no cryptography.
// A simulated liar cannot forge one, because it is given only the Signer of its own key.
func Signer(key process.ID, processes int) process.Signer { return signer{key, processes} }

type signer struct {
	key       process.ID
	processes int
}

func (s signer) Sign(statement []byte) process.Signature {
	return binary.BigEndian.AppendUint64(make([]byte, 0, signatureBytes), keyedHash(s.key, statement))
}

func (s signer) Check(key process.ID, statement []byte, signature process.Signature) bool {
	known := key >= 1 && int(key) <= s.processes ||
		key >= process.FirstClientKey && key < process.FirstClientKey+clientKeys
	return known && len(signature) == signatureBytes &&
		binary.BigEndian.Uint64(signature) == keyedHash(key, statement)
}

// keyedHash takes eight bytes at a time through the finalizer of SplitMix64.
func keyedHash(key process.ID, b []byte) uint64 {
	h := liar.Mix(uint64(key)<<32 | uint64(len(b)))
	for ; len(b) >= 8; b = b[8:] {
		h = liar.Mix(h ^ binary.LittleEndian.Uint64(b))
	}
	var rest [8]byte
	copy(rest[:], b)
	return liar.Mix(h ^ binary.LittleEndian.Uint64(rest[:]))
}

package process

import (
	"cmp"
	"slices"
)

// Signature is the output of a Signer. It has at most MaxSignature bytes, which must never change.
type Signature []byte

// MaxSignature is the greatest length of a Signature.
const MaxSignature = 128

// FirstClientKey is the lowest ID of a key that belongs to a client. No process has such an ID.
const FirstClientKey ID = 1000

// Signer has the private key of one process or client, and the public keys of all.
type Signer interface {
	// Sign signs a statement with the own key. The same statement always gets the same signature.
	Sign(statement []byte) Signature
	Verifier
}

// Verifier has the public keys. A key has the ID of its owner. A signature is valid in one cluster only.
type Verifier interface {
	// Check reports whether the owner of a key has signed a statement. It is false for an unknown key.
	Check(key ID, statement []byte, s Signature) bool
}

// Reached is the highest value that so many of the claims reach, or zero if there are fewer claims. With one
// more than there are liars, a correct process has claimed at least the result. It reorders the claims.
func Reached[T cmp.Ordered](by int, claims []T) (value T) {
	if len(claims) < by {
		return value
	}
	slices.Sort(claims)
	return claims[len(claims)-by]
}

package secure

import (
	"crypto/ed25519"

	"paxon/node/secure/signing"
)

// The types for signatures. Package signing has their methods.
type (
	// PublicKeys are the keys of processes and clients.
	PublicKeys = signing.PublicKeys
	// Verifier checks the signatures of one cluster.
	Verifier = signing.Verifier
	// Signer signs for one process or client.
	Signer = signing.Signer
)

// NewVerifier returns a Verifier for a cluster, whose name has 1 to 255 bytes. The keys must not change.
func NewVerifier(cluster string, keys PublicKeys) (*Verifier, error) {
	return signing.NewVerifier(cluster, keys)
}

// NewSigner returns the Signer of the process or client whose public key belongs to the private one.
func NewSigner(cluster string, key ed25519.PrivateKey, keys PublicKeys) (*Signer, error) {
	return signing.NewSigner(cluster, key, keys)
}

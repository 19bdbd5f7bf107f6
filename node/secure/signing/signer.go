package signing

import (
	"crypto/ed25519"
	"fmt"
	"math"

	"paxon/process"
)

const (
	// domain begins all that is signed, so that a signature means nothing to another program.
	domain = "paxon\x00"
	// shortText is the size up to which a text is put together on the stack. Statements hold only digests.
	shortText = 512
)

// Verifier checks the signatures of one cluster. It is safe for concurrent use.
type Verifier struct {
	prefix []byte
	keys   PublicKeys
}

// Signer implements process.Signer with Ed25519. It is safe for concurrent use.
type Signer struct {
	Verifier
	id  process.ID
	key ed25519.PrivateKey
}

// NewVerifier returns a Verifier for a cluster, whose name has 1 to 255 bytes. The keys must not change.
func NewVerifier(cluster string, keys PublicKeys) (*Verifier, error) {
	if cluster == "" || len(cluster) > math.MaxUint8 {
		return nil, fmt.Errorf("secure: a cluster with a name of %d bytes: expected 1 to 255", len(cluster))
	}
	return &Verifier{append(append([]byte(domain), byte(len(cluster))), cluster...), keys}, nil
}

// NewSigner returns the Signer of the process or client whose public key belongs to the private one.
func NewSigner(cluster string, key ed25519.PrivateKey, keys PublicKeys) (*Signer, error) {
	v, err := NewVerifier(cluster, keys)
	if err != nil {
		return nil, err
	}
	if len(key) != ed25519.PrivateKeySize {
		return nil, fmt.Errorf("secure: a private key of %d bytes: expected %d",
			len(key), ed25519.PrivateKeySize)
	}
	id := keys.Owner(public(key))
	if id == 0 {
		return nil, fmt.Errorf(
			"secure: a private key whose public key is not listed: expected that of one of %d", keys.IDs())
	}
	return &Signer{*v, id, key}, nil
}

// ID is that of the own key.
func (s *Signer) ID() process.ID { return s.id }

// Sign implements process.Signer.
func (s *Signer) Sign(statement []byte) process.Signature {
	var text [shortText]byte
	return ed25519.Sign(s.key, s.AppendText(text[:0], statement))
}

// Check implements process.Verifier.
func (v *Verifier) Check(key process.ID, statement []byte, s process.Signature) bool {
	var text [shortText]byte
	of := v.keys[key]
	return len(of) == ed25519.PublicKeySize && ed25519.Verify(of, v.AppendText(text[:0], statement), s)
}

// AppendText appends the bytes that Ed25519 signs for a statement. They are "paxon", a zero byte, the length
// of the cluster's name as one byte, that name, and the statement.
func (v *Verifier) AppendText(b, statement []byte) []byte {
	return append(append(b, v.prefix...), statement...)
}

// Keys returns the public keys. The caller must not change them.
func (v *Verifier) Keys() PublicKeys { return v.keys }

func public(key ed25519.PrivateKey) ed25519.PublicKey {
	return ed25519.PublicKey(key[ed25519.SeedSize:])
}

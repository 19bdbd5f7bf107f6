package signing

import (
	"crypto/ed25519"
	"crypto/sha256"
	"crypto/x509"
	"encoding/base64"
	"fmt"
	"maps"
	"slices"

	"paxon/process"
)

// PublicKeys are the keys of processes and, from process.FirstClientKey on, of clients.
type PublicKeys map[process.ID]ed25519.PublicKey

// Line returns the line of a key in the file of secure.KeyFiles.Public, without its end. It has the ID, and
// the key as in a PEM file: PKIX in base64. In the file, # begins a comment.
func (k PublicKeys) Line(id process.ID) string {
	der, _ := x509.MarshalPKIXPublicKey(k[id]) // It fails only for other types.
	return fmt.Sprintf("%d %s", id, base64.StdEncoding.EncodeToString(der))
}

// IDs returns those of all keys, in ascending order.
func (k PublicKeys) IDs() []process.ID { return slices.Sorted(maps.Keys(k)) }

// Processes returns the IDs of the keys of processes, in ascending order.
func (k PublicKeys) Processes() []process.ID {
	return slices.DeleteFunc(k.IDs(), func(id process.ID) bool { return id >= process.FirstClientKey })
}

// Fingerprint is a short text that differs if the keys of processes differ. Those of clients do not count.
func (k PublicKeys) Fingerprint() string {
	sum := sha256.New()
	for _, id := range k.Processes() {
		sum.Write([]byte(k.Line(id) + "\n"))
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
}

// Owner returns the lowest ID with a key, or 0.
func (k PublicKeys) Owner(key ed25519.PublicKey) process.ID {
	for _, id := range k.IDs() {
		if key.Equal(k[id]) {
			return id
		}
	}
	return 0
}

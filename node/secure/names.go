package secure

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"slices"
)

// CA names a secret, or another CA, without giving anything away: each handshake of TLS shows as much.
type CA struct {
	// Name is the common name of its certificate, such as "Paxon secret 7QWERTY2".
	Name string `json:"name"`
	// Fingerprint is the beginning of the SHA-256 of its certificate, in hex.
	Fingerprint string `json:"fingerprint"`
}

// Trust is the CAs that a process uses for its links.
type Trust struct {
	// Signs is the one that has signed the certificate of the process.
	Signs CA `json:"signs"`
	// Accepts are all whose certificates it accepts from others.
	Accepts []CA `json:"accepts"`
}

// Trust returns that of the files of links in use, as they were last read. It never waits. It is nil without
// TLS, and if the files were never good.
func (w *Watch) Trust() *Trust {
	if w == nil || w.last == nil {
		return nil
	}
	c := w.last()
	if c == nil {
		return nil
	}
	t := &Trust{Accepts: namesOf(c.trusted)}
	if signers := signersOf(c.chain, c.trusted); len(signers) > 0 {
		t.Signs = nameOf(signers[0])
	}
	return t
}

// ReadTrust reads a file for Files.Secret. It returns its text, and the Trust of a process that uses it. The
// error is a *FileError.
func ReadTrust(path string) (text string, t Trust, err error) {
	secret := file{"secret", path}
	if text, err = secret.read(); err != nil {
		return "", t, err
	}
	_, all, err := secret.authority(text)
	if err != nil {
		return "", t, err
	}
	return text, Trust{Signs: nameOf(all[0]), Accepts: namesOf(all)}, nil
}

func nameOf(c *x509.Certificate) CA {
	sum := sha256.Sum256(c.Raw)
	return CA{Name: c.Subject.CommonName, Fingerprint: hex.EncodeToString(sum[:16])}
}

// namesOf names each certificate once.
func namesOf(all []*x509.Certificate) (names []CA) {
	for _, c := range all {
		if name := nameOf(c); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

package secure

import (
	"crypto/rand"
	"crypto/x509"
	"errors"
	"slices"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/curable"
)

// NewSecret returns the content of a file for Files.Secret, which is a CA with its key. It is valid from 1970
// until a hundred years from now, so that neither a wrong clock nor an expiry stops a cluster.
func NewSecret() ([]byte, error) {
	name := "Paxon secret " + rand.Text()[:8] // The log tells two secrets apart by it.
	_, ca, err := newAuthority(name, time.Unix(0, 0), time.Now().AddDate(100, 0, 0))
	return slices.Concat(ca.Cert, ca.Key), err
}

// watchSecret issues the certificate of a process in memory, and again when the file changes. The first CA of
// the file signs it, and all are trusted.
func watchSecret(f Files, of identity, log logrus.FieldLogger) (*watched[*credentials], error) {
	secret := file{"secret", f.Secret}
	switch {
	case f != Files{Secret: f.Secret}:
		return nil, secret.wrong("stands beside cert, key or ca", "either the secret or those three")
	case of.byzantine:
		return nil, secret.wrong("lets one process pass for another", "cert, key and ca among liars")
	}
	return watch([]file{secret}, log, func(contents []string) (*credentials, error) {
		ca, trusted, err := secret.authority(contents[0])
		if err != nil {
			return nil, err
		}
		own := processTemplate(of.cluster, of.self, ca.Expiry())
		own.NotBefore = ca.cert.NotBefore // The clock of this start may be wrong.
		issued, err := ca.issue(own)
		if err != nil {
			return nil, err
		}
		c := &credentials{trusted: trusted, roots: poolOf(trusted), end: ca.Expiry()}
		c.own, c.chain, err = keyPair(secret, secret, string(issued.Cert), string(issued.Key))
		return c, err
	})
}

// authority parses a secret. It returns the first CA, which must be valid now, and the certificates of all.
func (f file) authority(content string) (*Authority, []*x509.Certificate, error) {
	const expected = `the whole file that "paxon secret" has written`
	pair, all, err := keyPair(f, f, content, content)
	if wrong, is := errors.AsType[*FileError](err); is {
		wrong.Expected = expected
	}
	if err != nil {
		return nil, nil, err
	}
	if !all[0].IsCA {
		return nil, nil, f.wrong("may not sign certificates", expected)
	}
	if err := f.validNow(all[0]); err != nil {
		return nil, nil, curable.Mark(err)
	}
	return &Authority{all[0], pair.PrivateKey}, all, nil
}

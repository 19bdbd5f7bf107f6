package secure

import (
	"crypto/x509"
	"fmt"
)

// Chain returns the certificates in use, in DER, with the own one first. It is nil if there are none.
func (w *Watch) Chain() [][]byte {
	if c := w.inUse(); c != nil {
		return c.own.Certificate
	}
	return nil
}

// Accepts returns why the links would reject another process, whose Chain is given. Without a chain or a CA
// there is nothing to reject.
func (w *Watch) Accepts(chain [][]byte) (err error) {
	c := w.inUse()
	if c == nil || c.roots == nil || len(chain) == 0 {
		return nil
	}
	theirs := make([]*x509.Certificate, len(chain))
	for i, encoded := range chain {
		if theirs[i], err = x509.ParseCertificate(encoded); err != nil {
			return fmt.Errorf("a damaged certificate: %w", err)
		}
	}
	if err := c.verifyProcess(theirs); err != nil {
		return fmt.Errorf("a certificate that names %s, issued by %.100q: %w",
			named(theirs[0]), theirs[0].Issuer, err)
	}
	return nil
}

func (w *Watch) inUse() *credentials {
	if w == nil || w.current == nil {
		return nil
	}
	return w.current()
}

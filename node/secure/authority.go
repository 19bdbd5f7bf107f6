package secure

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"net/url"
	"time"

	"paxon/process"
)

// skew is how long before its making a certificate is valid, for clocks that are behind.
const skew = time.Hour

// Authority is a CA for a test cluster, or that of a secret. Its keys are ECDSA with P-256.
type Authority struct {
	cert *x509.Certificate
	key  crypto.PrivateKey
}

// Issued is a certificate and its private key, both as PEM.
type Issued struct{ Cert, Key []byte }

// NewAuthority makes a CA that is valid until a time. OpenAuthority opens files with what it has issued.
func NewAuthority(name string, until time.Time) (*Authority, Issued, error) {
	return newAuthority(name, time.Now().Add(-skew), until)
}

func newAuthority(name string, from, until time.Time) (*Authority, Issued, error) {
	a := &Authority{}
	issued, err := a.issue(&x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotBefore: from, NotAfter: until,
		IsCA: true, MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign,
	})
	return a, issued, err
}

// OpenAuthority reads the certificate and the key of a CA. The error is a *FileError.
func OpenAuthority(cert, key string) (*Authority, error) {
	if cert == "" {
		return nil, missing("cert")
	}
	w, err := watchFiles(Files{Cert: cert, Key: key}, nil, nil)
	if err != nil {
		return nil, err
	}
	if !w.last().chain[0].IsCA {
		return nil, file{"cert", cert}.wrong("may not sign certificates", "the certificate of a CA")
	}
	return &Authority{w.last().chain[0], w.last().own.PrivateKey}, nil
}

// Expiry returns when the CA expires. Its certificates are not accepted after that.
func (a *Authority) Expiry() time.Time { return a.cert.NotAfter }

// Process issues the certificate of a process. It also serves for the HTTP API and the store at the hosts,
// which are names or IP addresses.
func (a *Authority) Process(cluster string, p process.ID, hosts []string, until time.Time) (Issued, error) {
	c := processTemplate(cluster, p, until)
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			c.IPAddresses = append(c.IPAddresses, ip)
		} else {
			c.DNSNames = append(c.DNSNames, host)
		}
	}
	return a.issue(c)
}

func processTemplate(cluster string, p process.ID, until time.Time) *x509.Certificate {
	return &x509.Certificate{
		Subject: pkix.Name{CommonName: p.String()}, NotAfter: until,
		URIs:        []*url.URL{ProcessName(cluster, p)},
		KeyUsage:    x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
	}
}

// Client issues a certificate for a client of the HTTP API or the store. It does not pass for a process.
func (a *Authority) Client(name string, until time.Time) (Issued, error) {
	return a.issue(&x509.Certificate{
		Subject: pkix.Name{CommonName: name}, NotAfter: until,
		KeyUsage: x509.KeyUsageDigitalSignature, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	})
}

// issue makes a key, and signs c for it. The first certificate is the authority's own.
func (a *Authority) issue(c *x509.Certificate) (Issued, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Issued{}, err
	}
	c.BasicConstraintsValid = true
	if c.NotBefore.IsZero() {
		c.NotBefore = time.Now().Add(-skew)
	}
	parent, signer := a.cert, a.key
	if parent == nil {
		parent, signer = c, key
	}
	der, err := x509.CreateCertificate(rand.Reader, c, parent, key.Public(), signer)
	if err != nil {
		return Issued{}, fmt.Errorf("secure: no certificate for %s: %w", c.Subject.CommonName, err)
	}
	parsed, err := x509.ParseCertificate(der)
	if err != nil {
		return Issued{}, fmt.Errorf("secure: no certificate for %s: %w", c.Subject.CommonName, err)
	}
	if a.cert == nil {
		a.cert, a.key = parsed, key
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	return Issued{
		Cert: pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}),
		Key:  pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}),
	}, err
}

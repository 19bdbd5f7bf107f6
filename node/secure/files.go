package secure

import (
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/sirupsen/logrus"
)

// Files names the PEM files of one side of TLS connections. The zero value stands for no TLS.
type Files struct {
	// Cert has the certificate, followed by any intermediate certificates.
	Cert string `yaml:"cert,omitempty" is:"credential-path"`
	// Key has the private key of the certificate, not encrypted. It may be the same file as Cert.
	Key string `yaml:"key,omitempty" is:"credential-path"`
	// CA has one or more certificates. One of them must have signed the certificate of the other side.
	CA string `yaml:"ca,omitempty" is:"credential-path"`
	// Secret replaces the other three, and is only for the links. It is the same file at all processes, which
	// NewSecret makes. Each process issues its own certificate with it. The file may have several secrets:
	// the first one signs, and all are accepted.
	Secret string `yaml:"secret,omitempty" is:"credential-path"`
}

// FileError says why a file cannot be used.
type FileError struct {
	// Key is "cert", "key", "ca", "secret", "private" or "public". It is empty for a file of secrets.
	Key string
	// Came is what was found, with the file's path. Expected is what should have been, and what to do.
	Came, Expected string
	// Err is the error below, if there is one.
	Err error
}

// Error says what came and what was expected.
func (e *FileError) Error() string {
	if e.Key == "" {
		return fmt.Sprintf("%s, expected %s", e.Came, e.Expected)
	}
	return fmt.Sprintf("%s: %s, expected %s", e.Key, e.Came, e.Expected)
}

// Unwrap returns the error below.
func (e *FileError) Unwrap() error { return e.Err }

// IsZero says whether no file is named.
func (f Files) IsZero() bool { return f == Files{} }

// Check returns a *FileError if a server cannot use the files now. Cert and Key are required.
func (f Files) Check() error {
	_, err := f.Server(nil)
	return err
}

// Expiry returns when the files, as they are now, stop working. That is when the first certificate in Cert
// expires, or the one in CA that has signed them. If none has, the last one in CA counts. The error is a
// *FileError; expired certificates are none. A process may use older files: see Watch.
func (f Files) Expiry() (time.Time, error) {
	if f.Secret != "" {
		f = Files{CA: f.Secret}
	}
	if f.Cert == "" && f.CA == "" {
		return time.Time{}, missing("cert")
	}
	var all [2][]*x509.Certificate
	for i, source := range []file{{"cert", f.Cert}, {"ca", f.CA}} {
		if source.path == "" {
			continue
		}
		content, err := source.read()
		if err != nil {
			return time.Time{}, err
		}
		if all[i], err = source.certificates(content); err != nil {
			return time.Time{}, err
		}
	}
	return endOf(all[0], all[1]), nil
}

// credentials are the contents of Files.
type credentials struct {
	own       tls.Certificate     // Empty without Cert.
	chain     []*x509.Certificate // Those of own.
	trusted   []*x509.Certificate // Those of CA.
	roots     *x509.CertPool      // Nil without CA.
	end       time.Time           // When they stop working.
	byzantine bool                // A certificate must be good for a single process.
}

// watchFiles reads the files, and keeps them current. Fit may be nil. It rejects unsuitable credentials.
// As a method of Files, it would make each importer of package node compile the type watched again.
func watchFiles(
	f Files, log logrus.FieldLogger, fit func(*credentials) error,
) (*watched[*credentials], error) {
	switch {
	case f.Secret != "":
		return nil, file{"secret", f.Secret}.wrong("is only for the links", "cert, key or ca")
	case f.Cert == "" && f.Key != "":
		return nil, missing("cert")
	case f.Cert != "" && f.Key == "":
		return nil, missing("key")
	}
	files := []file{{"cert", f.Cert}, {"key", f.Key}, {"ca", f.CA}}
	return watch(files, log, func(contents []string) (*credentials, error) {
		c := &credentials{}
		var err error
		if f.Cert != "" {
			c.own, c.chain, err = keyPair(files[0], files[1], contents[0], contents[1])
		}
		if err == nil && f.CA != "" {
			c.trusted, err = files[2].certificates(contents[2])
		}
		if err != nil {
			return nil, err
		}
		c.roots, c.end = poolOf(c.trusted), endOf(c.chain, c.trusted)
		return c, f.judge(c, fit)
	})
}

func missing(key string) *FileError {
	what := map[string]string{
		"cert": "a certificate", "key": "a private key", "ca": "the CA's certificate",
		"private": "a key that signs", "public": "a list of public keys",
	}
	return &FileError{
		Key: key, Came: "no file",
		Expected: fmt.Sprintf("the path of %s: paxon certs makes one for tests", what[key]),
	}
}

// keyPair parses a chain of certificates, and its key.
func keyPair(cert, key file, certPEM, keyPEM string) (tls.Certificate, []*x509.Certificate, error) {
	var none tls.Certificate
	chain, err := cert.certificates(certPEM)
	if err != nil {
		return none, nil, err
	}
	if _, err := key.privateKey(keyPEM); err != nil {
		return none, nil, err
	}
	pair, err := tls.X509KeyPair(separated(certPEM), separated(keyPEM))
	if err != nil {
		return none, nil, key.wrong(
			fmt.Sprintf("does not match the certificate in %q (%v)", cert.path, err),
			"the key that the certificate was issued for")
	}
	return pair, chain, nil
}

// privateKey returns the first private key, which must not be encrypted.
func (f file) privateKey(content string) (*pem.Block, error) {
	keys, err := f.blocks(content, "PRIVATE KEY")
	if err != nil {
		return nil, err
	}
	if keys[0].Type == "ENCRYPTED PRIVATE KEY" || keys[0].Headers["DEK-Info"] != "" {
		return nil, f.wrong("has an encrypted key", "one without a passphrase: openssl pkey removes it")
	}
	return keys[0], nil
}

// poolOf returns the pool of some CAs, or nil for none.
func poolOf(all []*x509.Certificate) *x509.CertPool {
	if len(all) == 0 {
		return nil
	}
	pool := x509.NewCertPool()
	for _, c := range all {
		pool.AddCert(c)
	}
	return pool
}

// certificates parses one or more certificates.
func (f file) certificates(content string) ([]*x509.Certificate, error) {
	blocks, err := f.blocks(content, "CERTIFICATE")
	if err != nil {
		return nil, err
	}
	all := make([]*x509.Certificate, len(blocks))
	for i, b := range blocks {
		if all[i], err = x509.ParseCertificate(b.Bytes); err != nil {
			return nil, f.wrong(fmt.Sprintf("has a damaged certificate (%v)", err), "X.509: issue it again")
		}
	}
	return all, nil
}

// separated begins each PEM block on a line of its own, as package pem needs. Where two files were joined,
// the first may lack its last newline, and the second may have a byte order mark.
func separated(content string) []byte {
	lines := strings.NewReplacer("----------BEGIN ", "-----\n-----BEGIN ", "\uFEFF", "\n")
	return []byte(lines.Replace(content))
}

// blocks returns the PEM blocks whose type ends with kind, at least one.
func (f file) blocks(content, kind string) ([]*pem.Block, error) {
	var found []*pem.Block
	var types []string
	for b, rest := pem.Decode(separated(content)); b != nil; b, rest = pem.Decode(rest) {
		types = append(types, b.Type)
		if strings.HasSuffix(b.Type, kind) {
			found = append(found, b)
		}
	}
	expected := fmt.Sprintf("PEM with -----BEGIN %s-----", kind)
	switch {
	case strings.Count(content, "-----BEGIN ") > len(types):
		return nil, f.wrong("has a PEM block that is cut off or damaged", expected+": copy the whole file")
	case len(types) == 0:
		return nil, f.wrong("is not PEM", expected)
	case len(found) == 0:
		return nil, f.wrong(fmt.Sprintf("has %.64q", types[0]), expected+": check which file is which")
	}
	return found, nil
}

// verify checks that a trusted CA has signed a chain, for a usage and, if it is not empty, for a host.
func (c *credentials) verify(chain []*x509.Certificate, usage x509.ExtKeyUsage, host string) error {
	if len(chain) == 0 {
		return errors.New("the other side has shown no certificate")
	}
	options := x509.VerifyOptions{
		Roots: c.roots, Intermediates: x509.NewCertPool(), DNSName: host,
		KeyUsages: []x509.ExtKeyUsage{usage},
	}
	for _, intermediate := range chain[1:] {
		options.Intermediates.AddCert(intermediate)
	}
	chains, err := chain[0].Verify(options)
	if err == nil && c.byzantine {
		err = single(chains)
	}
	if err != nil {
		return &tls.CertificateVerificationError{UnverifiedCertificates: chain, Err: err}
	}
	return nil
}

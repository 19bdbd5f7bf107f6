package node

import (
	"cmp"
	"errors"

	"github.com/sirupsen/logrus"

	"paxon/node/link"
	"paxon/node/secure"
)

// network returns Network or its default, with TLS if that is configured.
func (c Config) network(log logrus.FieldLogger) link.Network {
	plain := cmp.Or(c.Network, link.Network(link.Sockets{}))
	if c.Listener != nil {
		plain = supplied{plain, c.Listener}
	}
	if c.TLS.IsZero() {
		return plain
	}
	return c.secured(plain, log)
}

// LinkFiles observes the files of TLS that the links use. It is nil without TLS.
func (r *running) LinkFiles() *secure.Watch { return r.files }

// checkSecurity checks that TLS has the keys that it needs. It reads no file.
func (c Config) checkSecurity() error {
	return cmp.Or(c.checkLinkKeys(), CheckTLSKeys("apiTLS", c.APITLS))
}

func (c Config) checkLinkKeys() error {
	if c.TLS.Secret != "" {
		return c.checkSecret()
	}
	if !c.TLS.IsZero() && c.TLS.CA == "" {
		return &ConfigError{
			Key: "tls: ca", Came: "missing",
			Expected: "the file of the CA that has signed the certificates of the processes",
		}
	}
	return CheckTLSKeys("tls", c.TLS)
}

func (c Config) checkSecret() error {
	alone := c.TLS == secure.Files{Secret: c.TLS.Secret}
	return firstBroken("tls", []rule{
		{"secret", "one beside cert, key or ca", alone, "either the secret or those three"},
		{
			"secret", "one with a Byzantine variant", !c.Byzantine(),
			"cert, key and ca, because a secret lets one process pass for another",
		},
	})
}

// noSecret is the rule for the files of each section but that of the links.
func noSecret(f secure.Files) rule {
	return rule{"secret", "given", f.Secret == "", "cert, key or ca: a secret is only for the links"}
}

// CheckTLSKeys returns a *ConfigError if the section of a configuration with that key names some files, but
// no certificate or no private key, or names a secret, which is only for the links. It reads no file.
func CheckTLSKeys(key string, f secure.Files) error {
	if f.IsZero() {
		return nil
	}
	return firstBroken(key, []rule{
		noSecret(f),
		{"cert", "missing", f.Cert != "", "the file of the certificate"},
		{"key", "missing", f.Key != "", "the file of the private key"},
	})
}

// CheckFiles reads the files of TLS, keys and tokens, and returns a *ConfigError if the process cannot use
// one now. The certificate of the links must name this cluster and process.
func (c Config) CheckFiles() error {
	checkCertificate := c.checkCertificate
	if c.Enrolls() && c.TLS.Secret == "" {
		checkCertificate = c.TLS.Check // Enroll checks the names in it.
	}
	var links, api error
	if !c.TLS.IsZero() {
		links = checkCertificate()
	}
	if !c.APITLS.IsZero() {
		api = c.APITLS.Check()
	}
	_, keys := c.signer()
	_, tokens := secure.NewSecrets(nil, c.APITokenFile, nil)
	return OneMistake(AtKey("tls", links), keys, AtKey("apiTLS", api), AtKey("apiTokenFile", tokens))
}

// AtKey returns an error as a *ConfigError of a key, and nil for nil. The key of a *secure.FileError is put
// below that key.
func AtKey(key string, err error) error {
	if err == nil {
		return nil
	}
	wrong := &ConfigError{Key: key, Came: err.Error(), Err: err}
	if file, ok := errors.AsType[*secure.FileError](err); ok {
		wrong.Came, wrong.Expected = file.Came, file.Expected
		if file.Key != "" {
			wrong.Key += ": " + file.Key
		}
	}
	return wrong
}

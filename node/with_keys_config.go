package node

import (
	"fmt"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/node/link"
	"paxon/node/secure"
	"paxon/register/proven"
	"paxon/seasons"
	"paxon/wire"
)

// Byzantine reports whether the variant tolerates processes that lie. It is false for an unknown variant.
func (c Config) Byzantine() bool {
	variant, err := c.composition()
	return err == nil && variant.Liars != nil
}

// checkKeys checks that a variant with liars has keys, and links that prove their sender. It reads no file.
func (c Config) checkKeys() error {
	if !c.Byzantine() && c.Keys.IsZero() {
		return nil
	}
	const makes = ": \"paxon certs --signing\" makes them"
	if c.Byzantine() && c.TLS.IsZero() {
		return &ConfigError{
			Key: "tls", Came: "missing",
			Expected: "cert, key and ca, because with " + c.variant() + " a link must prove its sender" +
				makes,
		}
	}
	if c.Keys.IsZero() {
		return &ConfigError{
			Key: "keys", Came: "missing",
			Expected: "private and public, because the processes of " + c.variant() + " sign" + makes,
		}
	}
	return firstBroken("keys", []rule{
		{"private", "missing", c.Keys.Private != "", "the file of this process's Ed25519 key"},
		{"public", "missing", c.Keys.Public != "", "the file of the public keys of processes and clients"},
	})
}

// secured puts TLS on a network. Among liars, no certificate may let one process pass for another.
func (c Config) secured(plain link.Network, log logrus.FieldLogger) link.Network {
	if c.Byzantine() {
		return secure.WaryNetwork(plain, c.TLS, c.Cluster, c.Process, log)
	}
	return secure.Network(plain, c.TLS, c.Cluster, c.Process, log)
}

// checkCertificate returns why secured would refuse the files of this process, or nil.
func (c Config) checkCertificate() error {
	if c.Byzantine() {
		return c.TLS.CheckWaryProcess(c.Cluster, c.Process)
	}
	return c.TLS.CheckProcess(c.Cluster, c.Process)
}

// signer reads the keys. It returns nil if the variant has no liars. The error is a *ConfigError.
func (c Config) signer() (*secure.Signer, error) {
	if !c.Byzantine() {
		return nil, nil
	}
	s, err := c.Keys.Open(c.Cluster)
	switch {
	case err != nil:
		return nil, AtKey("keys", err)
	case s.ID() != c.Process:
		return nil, &ConfigError{
			Key: "keys: private", Came: fmt.Sprintf("%q has the key of %d", c.Keys.Private, s.ID()),
			Expected: fmt.Sprintf("that of process %d", c.Process),
		}
	case !slices.Equal(s.Keys().Processes(), c.ids()):
		return nil, &ConfigError{
			Key:      "keys: public",
			Came:     fmt.Sprintf("%q has keys of the processes %d", c.Keys.Public, s.Keys().Processes()),
			Expected: fmt.Sprintf("one for each of the peers, %d", c.ids()),
		}
	}
	return s, nil
}

// fingerprint names the public keys of the processes. It is empty without a signer.
func fingerprint(s *secure.Signer) string {
	if s == nil {
		return ""
	}
	return s.Keys().Fingerprint()
}

// recordFormat names the format of a variant's records for its directory.
func recordFormat(v seasons.Variant, records *wire.Codec) string {
	if v.Liars == nil {
		return records.Fingerprint()
	}
	return fmt.Sprintf("%s, proofs %d", records.Fingerprint(), proven.Format)
}

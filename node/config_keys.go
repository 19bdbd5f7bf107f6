package node

import (
	"fmt"
	"slices"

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

// Signer returns the keys of the process, or nil if the variant has no liars. Its signature of a statement
// counts as that of the process: a layer must begin its statements with a word of its own.
func (n *Node) Signer() *secure.Signer { return n.signer }

// Liars returns how many processes may lie: 0 unless the variant is Byzantine.
func (n *Node) Liars() int { return n.liars }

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

// vouched is the format and the limits by which a process judges a proposal. A correct leader with other
// ones would be taken for faulty.
func vouched(v seasons.Variant, o seasons.Options) string {
	if v.Liars == nil {
		return ""
	}
	return fmt.Sprintf(" payload-bytes=%d batch-bytes=%d proofs=%d",
		o.Limits.Payload, o.Limits.Batch, proven.Format)
}

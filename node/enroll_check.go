package node

import (
	"cmp"
	"fmt"

	"github.com/sirupsen/logrus"

	"paxon/internal/curable"
	"paxon/node/disks"
	"paxon/node/link"
	"paxon/node/secure"
)

// rehearse returns what would fail the start of a newcomer, or keep it from its links. It runs before the
// claim, which uses up a number. The configuration is an enrolled one. The chain is that of its certificate.
func (c Config) rehearse(t Ticket, log logrus.FieldLogger) (chain [][]byte, err error) {
	if t.TLS {
		if err := c.checkCertificate(); err != nil {
			return nil, AtKey("tls", err)
		}
	}
	if err := c.compareDisks(t.Disks); err != nil {
		return nil, err
	}
	files := secure.WatchOf(c.network(log))
	if err := files.Accepts(t.Chain); err != nil {
		return nil, c.foreignMember(err)
	}
	return files.Chain(), nil
}

// foreignMember is the error of a newcomer whose files reject the certificate of a member.
func (c Config) foreignMember(err error) error {
	key, path, expected := "tls: ca", c.TLS.CA, "the CA of the cluster: "+sameCA
	if c.TLS.Secret != "" {
		key, path, expected = "tls: secret", c.TLS.Secret, "a copy of the file that the members have"
	}
	return &ConfigError{
		Key: key, Came: fmt.Sprintf("%q rejects the member, which has %v", path, err),
		Expected: expected, Err: err,
	}
}

// CheckJoinPort returns a *link.ListenError if a process that enrolls cannot listen for its links now, or the
// error of Check or CheckExposure. Open calls it. A program that calls Enroll itself should call it first,
// because a join uses up a number. It does not try a Network of the program, which may have only one
// listener.
func (c Config) CheckJoinPort() error {
	if !c.Enrolls() {
		return nil
	}
	if err := c.Check(); err != nil {
		return err
	}
	if err := c.CheckExposure(); err != nil {
		return err
	}
	if c.Listener != nil || c.Network != nil {
		return nil
	}
	address := cmp.Or(c.Listen, c.JoinAs)
	port, err := link.Sockets{}.Listen(address)
	if err != nil {
		return &link.ListenError{Address: address, Err: err}
	}
	return port.Close()
}

const sameCA = `run "paxon certs" in the folder that has made the certificates of the members`

// compareDisks returns a *ConfigError unless the shared disks are of the set that the cluster uses.
func (c Config) compareDisks(set string) error {
	if len(c.Disks) == 0 {
		return nil
	}
	own, err := disks.SetOf(c.Cluster, c.Disks)
	if err == nil && own != set {
		return &ConfigError{
			Key: "disks", Came: "those of the set " + own, Expected: "the set " + set + ", as in the cluster",
		}
	}
	return AtKey("disks", curable.Mark(err)) // They may not be mounted yet.
}

package secure

import (
	"cmp"
	"context"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"sync"

	"github.com/sirupsen/logrus"

	"paxon/node/link"
	"paxon/process"
)

// CheckProcess returns a *FileError if a process cannot use the files for its links now. Without Secret, the
// other three files are required. The certificate must have the ProcessName, and the CA must have signed it
// for servers and clients.
func (f Files) CheckProcess(cluster string, self process.ID) error {
	_, err := watchProcess(f, identity{cluster: cluster, self: self}, nil)
	return err
}

// identity is the process that uses some files.
type identity struct {
	cluster   string
	self      process.ID
	byzantine bool // See WaryNetwork.
}

func watchProcess(f Files, of identity, log logrus.FieldLogger) (*watched[*credentials], error) {
	switch {
	case f.Secret != "":
		return watchSecret(f, of, log)
	case f.Cert == "":
		return nil, missing("cert")
	case f.CA == "":
		return nil, missing("ca")
	}
	cert := file{"cert", f.Cert}
	return watchFiles(f, log, func(c *credentials) error {
		if !names(c.chain[0], of.cluster, of.self) {
			return cert.wrong("names "+named(c.chain[0]), fmt.Sprintf(
				"the subject alternative name URI:%v: use this process's certificate",
				ProcessName(of.cluster, of.self)))
		}
		if err := c.verifyProcess(c.chain); err != nil {
			return cert.wrong(fmt.Sprintf("is not accepted (%v)", err), fmt.Sprintf(
				"a certificate that a CA in %q has signed, for serverAuth and clientAuth", f.CA))
		}
		if c.byzantine = of.byzantine; !c.byzantine {
			return nil
		}
		if err := c.verify(c.chain, x509.ExtKeyUsageClientAuth, ""); err != nil {
			return cert.wrong(fmt.Sprintf("lets one process pass for another (%v)", errors.Unwrap(err)),
				"a certificate for this process alone, from a CA whose key no process has")
		}
		return nil
	})
}

// verifyProcess checks a chain for both ends of a link. It is not empty.
func (c *credentials) verifyProcess(chain []*x509.Certificate) error {
	return errors.Unwrap(cmp.Or(
		c.verify(chain, x509.ExtKeyUsageServerAuth, ""), c.verify(chain, x509.ExtKeyUsageClientAuth, "")))
}

// Network returns inner with mutual TLS 1.3, for the links of one process. Its connections are
// link.SecureConns, which carry nothing if a wrapper hides that. So inner must have all other wrappers.
//
// The files are first read by Listen or Dial, which fail as CheckProcess does. Changes of the files are
// logged, within a second while a listener is open; a nil log stands for the standard logger.
func Network(
	inner link.Network, files Files, cluster string, self process.ID, log logrus.FieldLogger,
) link.Network {
	return newNetwork(inner, files, identity{cluster: cluster, self: self}, log)
}

func newNetwork(inner link.Network, files Files, of identity, log logrus.FieldLogger) *network {
	return &network{
		inner: inner, cluster: of.cluster, self: of.self,
		open: sync.OnceValues(func() (*watched[*credentials], error) { return watchProcess(files, of, log) }),
	}
}

type network struct {
	inner   link.Network
	cluster string
	self    process.ID
	open    func() (*watched[*credentials], error)
}

// Listen implements link.Network.
func (n *network) Listen(address string) (net.Listener, error) {
	files, err := n.open()
	if err != nil {
		return nil, err
	}
	inner, err := n.inner.Listen(address)
	if err != nil {
		return nil, err
	}
	return &listener{inner, n, files, Poll(watchOf(files))}, nil
}

// Dial implements link.Network.
func (n *network) Dial(ctx context.Context, address string) (net.Conn, error) {
	files, err := n.open()
	if err != nil {
		return nil, err
	}
	inner, err := n.inner.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	return &conn{Conn: inner, network: n, files: files, dialled: true}, nil
}

type listener struct {
	net.Listener
	network *network
	files   *watched[*credentials]
	stop    func() // Ends the polling of the files.
}

// Close implements net.Listener.
func (l *listener) Close() error {
	defer l.stop()
	return l.Listener.Close()
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	inner, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &conn{Conn: inner, network: l.network, files: l.files}, nil
}

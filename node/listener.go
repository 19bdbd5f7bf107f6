package node

import (
	"cmp"
	"net"

	"github.com/sirupsen/logrus"

	"paxon/internal/exposure"
	"paxon/internal/ports"
	"paxon/node/link"
)

// supplied is a network whose listener the program has made.
type supplied struct {
	link.Network
	listener net.Listener
}

// Listen implements link.Network.
func (s supplied) Listen(string) (net.Listener, error) { return s.listener, nil }

// listen begins to accept connections, before the directory changes. The links take the result over. The
// error is a *link.ListenError, or that of CheckExposure.
func (c Config) listen(log logrus.FieldLogger) (port supplied, err error) {
	port.Network = c.network(log)
	if port.listener, err = port.Network.Listen(c.Listen); err != nil {
		return port, &link.ListenError{Address: c.Listen, Err: err}
	}
	if err := c.checkExposureAt(port.listener.Addr()); err != nil {
		closeUnless(false, port.listener)
		return port, err
	}
	if at, tcp := port.listener.Addr().(*net.TCPAddr); tcp && at.IP.IsLoopback() {
		if warning := ports.LoopbackWarning(c.Listen, c.Peers); warning != "" {
			log.Warn(warning)
		}
	}
	return port, nil
}

// closeUnless closes a listener, which may be nil, unless a start has succeeded.
func closeUnless(started bool, l net.Listener) {
	if !started && l != nil {
		_ = l.Close() // The links may have closed it already.
	}
}

// The values of Config.TrustedNetwork.
const (
	TrustLinks   = exposure.Links   // Only the processes can reach the port of the links.
	TrustClients = exposure.Clients // Only those who may do everything can reach the ports for clients.
)

// CheckExposure returns a *ConfigError if other machines could use the links or the API without a credential,
// and TrustedNetwork does not allow that. It may look names up. Open applies the same rule.
func (c Config) CheckExposure() error {
	if c.Listener != nil {
		return c.checkExposureAt(c.Listener.Addr())
	}
	address := cmp.Or(c.Listen, c.Peers[c.Process], c.JoinAs)
	if _, unix, _ := link.UnixPath(address); unix {
		return c.checkAPIExposure()
	}
	return OneMistake(AtKey("tls", c.linksPort().Check(address)), c.checkAPIExposure())
}

// checkExposureAt is CheckExposure for links that are bound to an address.
func (c Config) checkExposureAt(links net.Addr) error {
	if err := c.linksPort().CheckAt(links); err != nil {
		return AtKey("tls", err)
	}
	return c.checkAPIExposure()
}

func (c Config) linksPort() exposure.Port {
	return exposure.Port{
		Kind: exposure.Links, Trusted: c.TrustedNetwork,
		Protected: !c.TLS.IsZero() || c.hasOwnNetwork(),
		Remedy:    `{secret: FILE} at all processes, with one file from "paxon secret FILE"`,
	}
}

// hasOwnNetwork reports whether the program makes the connections, and so answers for their protection.
func (c Config) hasOwnNetwork() bool {
	switch c.Network.(type) {
	case nil, link.TCP, link.Sockets:
		return false
	}
	return true
}

func (c Config) checkAPIExposure() error {
	api := exposure.Port{
		Kind: exposure.Clients, Trusted: c.TrustedNetwork,
		Protected: len(c.APITokens) > 0 || c.APITokenFile != "" || c.APITLS.CA != "",
		Remedy:    "apiTokenFile, a ca under apiTLS, or an address of 127.0.0.1",
	}
	return AtKey("api", api.Check(c.API))
}

// checkTrust checks the values of TrustedNetwork and APIHosts.
func (c Config) checkTrust() error {
	if err := exposure.CheckTrusted(c.TrustedNetwork); err != nil {
		return AtKey("trustedNetwork", err)
	}
	return AtKey("apiHosts", exposure.CheckHosts(c.APIHosts))
}

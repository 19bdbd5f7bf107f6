package node

import (
	"net"

	"github.com/sirupsen/logrus"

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

package node

import (
	"fmt"
	"net"

	"paxon/internal/ports"
	"paxon/node/link"
	"paxon/node/secure"
)

// supplied is a network whose listener the program has made.
type supplied struct {
	link.Network
	listener net.Listener
}

// Listen implements link.Network.
func (s supplied) Listen(string) (net.Listener, error) { return s.listener, nil }

// port is the one listener of a process, on its network. The links take both over.
type port struct {
	network  link.Network
	listener net.Listener
}

// listen begins to accept connections, before the directory changes. The error is a *link.ListenError, or
// that of CheckExposure.
func (r *running) listen(c Config) (err error) {
	r.port.network = c.network(r.log)
	r.files = secure.WatchOf(r.port.network)
	if r.port.listener, err = r.port.network.Listen(c.Listen); err != nil {
		return &link.ListenError{Address: c.Listen, Err: err}
	}
	if err := c.checkExposureAt(r.port.listener.Addr()); err != nil {
		closeUnless(false, r.port.listener)
		return err
	}
	if at, tcp := r.port.listener.Addr().(*net.TCPAddr); tcp && at.IP.IsLoopback() {
		if warning := ports.LoopbackWarning(c.Listen, c.Peers); warning != "" {
			r.log.Warn(warning)
		}
	}
	return nil
}

// startLinks starts the links on the port. The process stops if the port closes under them.
func (r *running) startLinks(c link.Config) (err error) {
	c.Network = supplied{r.port.network, r.port.listener}
	c.Deaf = func(err error) {
		r.inbox.Post(func() {
			r.fail(fmt.Errorf("the listener of its links has ended: %w: expected it to stay open until "+
				"Close: start the process again", err))
		})
	}
	requireReleasedFeatures(&c)
	r.links, err = link.Listen(c)
	return err
}

// closeUnless closes a listener, which may be nil, unless a start has succeeded.
func closeUnless(started bool, l net.Listener) {
	if !started && l != nil {
		_ = l.Close() // The links may have closed it already.
	}
}

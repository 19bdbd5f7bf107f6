package redis

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"time"
)

// defaultUser is the only user.
const defaultUser = "default"

// handshakeTime is how long a client may take for the handshake of TLS.
const handshakeTime = 10 * time.Second

// handshake reports whether the client has the TLS that the server wants, if any.
func (c *client) handshake() bool {
	conn, secured := c.conn.(*tls.Conn)
	if !secured {
		return true
	}
	ctx, cancel := context.WithTimeout(c.base, handshakeTime)
	defer cancel()
	err := conn.HandshakeContext(ctx)
	if plain, is := errors.AsType[tls.RecordHeaderError](err); is && plain.Conn != nil {
		c.lastWords(c.socket, errPlain)
	}
	if err != nil && !errors.Is(err, io.EOF) && !c.server.isClosing() { // Probes connect, and send nothing.
		c.refuse(refusedTLS, err, "closed a connection whose TLS handshake has failed")
	}
	return err == nil
}

// sendsTLS refuses a client that begins a handshake at a port without TLS. It would wait for an answer until
// its time-out.
func (c *client) sendsTLS() bool {
	const handshakeRecord = 0x16
	first, _ := c.in.in.Peek(1) // The next read gets an error again.
	if len(first) == 0 || first[0] != handshakeRecord {
		return false
	}
	c.refuse(refusedTLS, nil, "closed a connection that began a TLS handshake: this port has no redisTLS")
	c.lastWords(c.conn, errNoTLS)
	return true
}

func (c *call) auth() error {
	user := defaultUser
	switch {
	case len(c.args) > 2:
		return errSyntax
	case len(c.args) == 2:
		user = string(c.args[0])
	case c.server.config.Password == nil:
		return errPassword
	}
	if err := c.authenticate(user, c.args[len(c.args)-1]); err != nil {
		return err
	}
	return c.ok()
}

// authenticate lets the client send all commands. As in Redis, a failure leaves the connection as it was.
func (c *client) authenticate(user string, password []byte) error {
	allows := c.server.config.Password
	if allows != nil && !allows(string(password)) || user != defaultUser {
		c.refuse(refusedPassword, nil, "a client has given a wrong user or password")
		return errWrongPass
	}
	c.in.stranger = false
	return nil
}

// refuse counts a refusal, and logs at most one of its kind a second. The cause may be nil.
func (c *client) refuse(why refusal, cause error, message string) {
	c.server.counts.refused(why)
	now := time.Now().Unix()
	if c.server.counts.warned[why].Swap(now) == now {
		return
	}
	log := c.server.config.Logger.WithField("client", address(c.conn, net.Conn.RemoteAddr))
	if cause != nil {
		log = log.WithError(cause)
	}
	log.Warn(message)
}

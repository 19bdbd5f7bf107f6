package redis

import (
	"bytes"
	"crypto/tls"
	"io"
	"math"
	"net"
	"os"
	"time"

	"github.com/tidwall/redcon"

	"paxon/internal/ports"
)

// defaultUser is the only user.
const defaultUser = "default"

const (
	// handshakeTime is how long a client may take for the handshake of TLS.
	handshakeTime = 10 * time.Second
	// handshakeBytes is how much a client may send in it. TLS keeps a buffer of that size.
	handshakeBytes = 32 << 10
	// handshakeRecord is the first byte that a client of TLS sends. No request begins with it.
	handshakeRecord = 0x16
)

// handshake reports whether the client may be served: it uses TLS if the server does, and otherwise not.
func (c *client) handshake() bool {
	config := c.server.config.TLS
	if config != nil {
		defer time.AfterFunc(handshakeTime, func() { _ = c.socket.Close() }).Stop()
	}
	first, err := c.in.in.Peek(1)
	switch {
	case err != nil: // Probes connect, and send nothing.
		return false
	case config == nil && first[0] != handshakeRecord:
		return true
	case config == nil:
		c.refuse(refusedTLS, nil, "closed a connection that began a TLS handshake: this port has no redisTLS")
		c.lastWords(errNoTLS)
		return false
	case first[0] != handshakeRecord:
		c.refuse(refusedTLS, nil, "refused a client without TLS")
		c.refuseAll(errPlain)
		return false
	}
	arrived, _ := c.in.in.Peek(c.in.in.Buffered()) // These bytes are there.
	all := &io.LimitedReader{
		R: io.MultiReader(bytes.NewReader(bytes.Clone(arrived)), c.socket), N: handshakeBytes,
	}
	below := &rewound{Conn: c.conn, from: all}
	conn := tls.Server(below, config)
	c.in.in.Reset(c)
	if err := conn.HandshakeContext(c.base); err != nil {
		c.refuse(refusedTLS, err, "closed a connection whose TLS handshake has failed")
		return false
	}
	c.conn, c.more, all.N = secured{conn, below}, false, math.MaxInt64
	return true
}

// secured is a connection with TLS.
type secured struct {
	*tls.Conn
	below *rewound
}

// Read returns all records that TLS has taken from the socket, so that their commands share a batch.
func (s secured) Read(p []byte) (int, error) { return ports.ReadRecords(s.Conn, p, &s.below.polling) }

// rewound is the connection below TLS. Its first bytes are read again.
type rewound struct {
	net.Conn
	from    io.Reader
	polling bool // See ports.ReadRecords.
	filled  bool // The last bytes have filled the buffer of TLS.
}

func (r *rewound) Read(p []byte) (int, error) {
	if r.polling {
		return 0, os.ErrDeadlineExceeded
	}
	n, err := r.from.Read(p)
	if n > 0 {
		r.filled = n == len(p)
	}
	return n, err
}

// cutShort reports whether the last read has ended with the buffer of TLS, so that more may have arrived.
func (c *client) cutShort() bool {
	s, is := c.conn.(secured)
	return is && s.below.filled
}

// refuseAll answers a few requests with an error. Libraries ignore errors of the requests that they send
// first, so the caller would see none if the connection ended at once.
func (c *client) refuseAll(why error) {
	const few = 16
	c.in.stranger = true
	for range few {
		if _, err := c.in.next(); err != nil {
			break
		}
		c.out = redcon.AppendError(c.out, why.Error())
	}
	_ = c.flush() // The connection ends in any case.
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
	log := c.server.config.Logger.WithField("client", address(c.socket, net.Conn.RemoteAddr))
	if cause != nil {
		log = log.WithError(cause)
	}
	log.Warn(message)
}

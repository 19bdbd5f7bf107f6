package link

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"

	"paxon/process"
)

// SecureConn is a connection with TLS. The links use these methods if their Network makes such connections,
// as that of package secure does. Close must not block.
type SecureConn interface {
	net.Conn
	// Handshake comes before all reads and writes, and obeys the deadlines. The error is a *PlainError, a
	// *HandshakeError, or that of the connection.
	Handshake() error
	// Certifies returns why the other side is not process p of this cluster, or nil if it has proved that.
	Certifies(p process.ID) error
	// Seal encrypts the pieces, and never blocks. The caller must write the result to NetConn before the next
	// call, and must not call Write any more.
	Seal(pieces [][]byte) ([]byte, error)
	// NetConn returns the connection below TLS.
	NetConn() net.Conn
}

// PlainError says that the other side of a SecureConn does not use TLS.
type PlainError struct {
	// Conn is the accepted connection without TLS, from its first byte. It is nil for a dialled connection.
	Conn net.Conn
}

// Error says what came.
func (*PlainError) Error() string { return "link: the other side does not use TLS" }

// HandshakeError says that one side of a SecureConn has rejected the other one's certificate.
type HandshakeError struct {
	// Reason says which side that was, why, and what to do.
	Reason string
	// Err is the error of TLS.
	Err error
}

// Error gives the reason.
func (e *HandshakeError) Error() string { return "link: " + e.Reason }

// Unwrap returns the error of TLS.
func (e *HandshakeError) Unwrap() error { return e.Err }

// tlsError is below a GreetingError if the handshake of TLS came in place of a greeting.
type tlsError struct {
	record []byte // The first one.
}

func (*tlsError) Error() string { return "link: the other side uses TLS" }

// skipTLS returns a *tlsError if the bytes read so far begin a handshake of TLS. It then reads the rest of
// that record. Closing a connection with unread bytes would reset it, and the answer could be lost.
func skipTLS(r io.Reader, read []byte) error {
	const handshake, major, header = 0x16, 3, 5
	if read[0] != handshake || read[1] != major {
		return nil
	}
	size := header + int(binary.BigEndian.Uint16(read[header-2:]))
	rest, _ := io.ReadAll(io.LimitReader(r, int64(size-len(read)))) // The answer is worth trying anyway.
	return &tlsError{slices.Concat(read, rest)}
}

// mixed is the reason why a process with TLS and one without refuse each other.
func mixed(with, without any) string {
	return fmt.Sprintf("%v uses TLS, %v does not: configure tls for all processes, or for none",
		with, without)
}

// below returns the connection below TLS, or conn if it has no TLS.
func below(conn net.Conn) net.Conn {
	if secure, ok := conn.(SecureConn); ok {
		return secure.NetConn()
	}
	return conn
}

// certifies is SecureConn.Certifies. Without TLS, the other side is taken at its word.
func certifies(conn net.Conn, p process.ID) error {
	if secure, ok := conn.(SecureConn); ok {
		return secure.Certifies(p)
	}
	return nil
}

// acceptTLS is the acceptor's handshake, if the connection has TLS. The error is that of welcome.
func (l *Links) acceptTLS(conn net.Conn) error {
	secure, ok := conn.(SecureConn)
	if !ok {
		return nil
	}
	err := secure.Handshake()
	if rejected, ok := errors.AsType[*HandshakeError](err); ok {
		err = &refusal{rejected.Reason}
		if n, can := conn.(negotiator); can {
			l.calledByTLS(n.Offered(), err)
		}
		return err
	}
	if plain, ok := errors.AsType[*PlainError](err); ok && plain.Conn != nil {
		h, _, err := readHello(plain.Conn, l.greetings, false)
		if err != nil {
			return err
		}
		err = l.turnDown(plain.Conn, mixed(l.config.Self, h.From))
		l.called(h, err)
		return err
	}
	return err
}

// dialTLS is the dialer's handshake, if the connection has TLS. Only the peer itself gets a hello.
func (p *outgoing) dialTLS(conn net.Conn) error {
	secure, ok := conn.(SecureConn)
	if !ok {
		return nil
	}
	p.links.announce(conn, p.id)
	err := secure.Handshake()
	if _, plain := errors.AsType[*PlainError](err); plain {
		return &RefusedError{Peer: p.id, Address: p.at(), Reason: mixed(p.links.config.Self, p.id)}
	}
	if err != nil {
		return err
	}
	if err = secure.Certifies(p.id); err != nil {
		p.seldom.Store(false) // Another process has the address: see DialSeldom.
		refuse(conn, err)
	}
	return err
}

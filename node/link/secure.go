package link

import (
	"net"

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

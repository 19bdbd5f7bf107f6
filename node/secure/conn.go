package secure

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"sync"

	"paxon/internal/ports"
	"paxon/node/link"
	"paxon/process"
)

const (
	// protocol is the name of the links in ALPN. A server of another protocol then fails the handshake.
	protocol = link.Protocol
	// handshakeRecord is the first byte that a client of TLS sends.
	handshakeRecord = 0x16
	// recordBytes is the most plaintext in a record of TLS.
	recordBytes = 16 << 10
	// readBytes is the most that one system call reads.
	readBytes = 64 << 10
)

var errNoHandshake = errors.New("secure: a connection is used without a handshake: " +
	"give the result of secure.Network to the links, not a wrapper of it")

// conn implements link.SecureConn. Close and the deadlines are those of the connection below. So Close sends
// no alert, for which it could block. One goroutine may read while another one writes.
type conn struct {
	net.Conn
	network *network
	files   *watched[*credentials]
	dialled bool
	offered []string // See Offer and Offered.

	below spool
	tls   *tls.Conn // Nil until the handshake has succeeded.
	plain []byte    // Seal gathers short pieces here, so that they share a record.
}

// Handshake implements link.SecureConn.
func (c *conn) Handshake() error {
	c.below.Conn, c.below.in = c.Conn, bufio.NewReaderSize(c.Conn, readBytes)
	side, usage := tls.Client, x509.ExtKeyUsageServerAuth
	if !c.dialled {
		side, usage = tls.Server, x509.ExtKeyUsageClientAuth
		first, err := c.below.in.Peek(1)
		if err != nil {
			return err
		}
		if first[0] != handshakeRecord {
			return &link.PlainError{Conn: &c.below}
		}
	}
	own := c.files.current()
	t := side(&c.below, &tls.Config{
		MinVersion: tls.VersionTLS13, NextProtos: append([]string{protocol}, c.offered...),
		GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
			c.offered = hello.SupportedProtos
			return nil, nil
		},
		SessionTicketsDisabled: true, DynamicRecordSizingDisabled: true,
		Certificates: []tls.Certificate{own.own}, ClientAuth: tls.RequireAnyClientCert,
		InsecureSkipVerify: true, // A process is known by its number, not by its host: see Certifies.
		VerifyConnection: func(s tls.ConnectionState) error {
			return own.verify(s.PeerCertificates, usage, "")
		},
	})
	// In TLS 1.3 a client is done before the server has judged it. One byte from the server is the verdict.
	var err error
	if accepted := []byte{1}; c.dialled {
		_, err = io.ReadFull(t, accepted)
	} else {
		_, err = t.Write(accepted)
	}
	if err != nil {
		return c.explain(err, own.chain[0])
	}
	c.tls = t
	return nil
}

// Offer adds a protocol to those that the Handshake of a dialer offers by ALPN.
func (c *conn) Offer(protocol string) { c.offered = append(c.offered, protocol) }

// Offered returns the protocols that the Handshake of an acceptor has got.
func (c *conn) Offered() []string { return c.offered }

// explain puts a failed handshake into words. An alert tells little, so the own certificate is described.
func (c *conn) explain(err error, own *x509.Certificate) error {
	self := c.network.self
	header, notTLS := errors.AsType[tls.RecordHeaderError](err)
	if notTLS && string(header.RecordHeader[:]) == "PAXON" {
		return &link.PlainError{}
	}
	if bad, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		other := bad.UnverifiedCertificates[0]
		problem := fmt.Sprintf("%v: check the certificate, and the ca of %v", bad.Err, self)
		if state, remedy := outdated(other); state != "" {
			problem = "it " + state + ": " + remedy
		} else if invalid, ok := errors.AsType[x509.CertificateInvalidError](bad.Err); ok &&
			invalid.Reason == x509.Expired { // Its text has the present time, and so would never repeat.
			problem = "a certificate of its CA is not valid now: renew that one"
		}
		return &link.HandshakeError{Err: err, Reason: fmt.Sprintf(
			"%v rejects a certificate that names %s, issued by %.100q: %s",
			self, named(other), other.Issuer, problem)}
	}
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "remote error" {
		problem := fmt.Sprintf("check that it is a process of Paxon whose ca has %.100q", own.Issuer)
		if state, remedy := outdated(own); state != "" {
			problem = "it " + state + ": " + remedy
		}
		return &link.HandshakeError{Err: err, Reason: fmt.Sprintf(
			"the other side rejects the certificate of %v (%v): %s", self, op.Err, problem)}
	}
	return err
}

// Certifies implements link.SecureConn.
func (c *conn) Certifies(p process.ID) error {
	if c.tls == nil {
		return errNoHandshake
	}
	other := c.tls.ConnectionState().PeerCertificates[0]
	if names(other, c.network.cluster, p) {
		return nil
	}
	return fmt.Errorf("%v rejects a certificate that names %s, expected %v: "+
		"check addresses, cluster names and certificates",
		c.network.self, named(other), ProcessName(c.network.cluster, p))
}

// Read implements net.Conn. It returns all records that have arrived, so that the links pass their packets
// on together.
func (c *conn) Read(p []byte) (int, error) {
	if c.tls == nil {
		return 0, errNoHandshake
	}
	c.below.begun = false
	return ports.ReadRecords(c.tls, p, &c.below.polling)
}

// WhileIncomplete makes Read call a function before it waits for the rest of a record.
func (c *conn) WhileIncomplete(call func()) { c.below.waits = call }

// Write implements net.Conn.
func (c *conn) Write(p []byte) (int, error) {
	if c.tls == nil {
		return 0, errNoHandshake
	}
	return c.tls.Write(p)
}

// NetConn implements link.SecureConn.
func (c *conn) NetConn() net.Conn { return c.Conn }

// Seal implements link.SecureConn.
func (c *conn) Seal(pieces [][]byte) ([]byte, error) {
	if c.tls == nil {
		return nil, errNoHandshake
	}
	c.below.hold()
	c.plain = c.plain[:0]
	for _, piece := range pieces {
		for len(piece) > 0 {
			n := min(len(piece), recordBytes-len(c.plain))
			record := piece[:n]
			piece = piece[n:]
			if n < recordBytes {
				if c.plain = append(c.plain, record...); len(c.plain) < recordBytes {
					continue
				}
				record, c.plain = c.plain, c.plain[:0]
			}
			if _, err := c.tls.Write(record); err != nil {
				return nil, err
			}
		}
	}
	_, err := c.tls.Write(c.plain)
	return c.below.take(), err
}

// spool is the connection below TLS. After hold, it keeps what TLS writes, so that TLS never blocks on it.
type spool struct {
	net.Conn
	in      *bufio.Reader // Reads Conn.
	polling bool          // Read must not wait for Conn.
	begun   bool          // TLS has got bytes, and has not returned a record for them.
	waits   func()        // Of WhileIncomplete, or nil.

	mu          sync.Mutex // The reader of TLS may write an alert.
	holding     bool
	held, taken []byte
}

// Read implements net.Conn.
func (s *spool) Read(p []byte) (int, error) {
	if s.polling && s.in.Buffered() == 0 {
		return 0, os.ErrDeadlineExceeded
	}
	if s.begun && s.waits != nil && s.in.Buffered() == 0 {
		s.waits()
	}
	s.begun = true
	return s.in.Read(p)
}

// Write implements net.Conn.
func (s *spool) Write(p []byte) (int, error) {
	s.mu.Lock()
	if !s.holding {
		s.mu.Unlock()
		return s.Conn.Write(p)
	}
	defer s.mu.Unlock()
	s.held = append(s.held, p...)
	return len(p), nil
}

func (s *spool) hold() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.holding = true
}

// take returns what was kept. The bytes are valid until the next call.
func (s *spool) take() []byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.held, s.taken = s.taken[:0], s.held
	return s.taken
}

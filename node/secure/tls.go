package secure

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net"

	"github.com/sirupsen/logrus"
)

// Server returns the configuration of a server for clients, with TLS 1.2 or later. Cert and Key are required.
// If CA is set, every client must show a certificate that it has signed. Changes of the files are logged; a
// nil log stands for the standard logger. The error is a *FileError.
func (f Files) Server(log logrus.FieldLogger) (*tls.Config, error) {
	config, _, err := f.WatchedServer(log)
	return config, err
}

// WatchedServer is Server, and also returns the Watch of the files that the server uses.
func (f Files) WatchedServer(log logrus.FieldLogger) (*tls.Config, *Watch, error) {
	if f.Cert == "" {
		return nil, nil, missing("cert")
	}
	w, err := watchFiles(f, log, nil)
	if err != nil {
		return nil, nil, err
	}
	config := &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return &w.current().own, nil },
	}
	if f.CA != "" {
		// ClientCAs cannot change. VerifyConnection also runs when a session is resumed.
		config.ClientAuth = tls.RequireAnyClientCert
		config.VerifyConnection = func(s tls.ConnectionState) error {
			return w.current().verify(s.PeerCertificates, x509.ExtKeyUsageClientAuth, "")
		}
	}
	return config, watchOf(w), nil
}

// Client returns the configuration for connections to one host, which is a name or an IP address. The
// server's certificate must name the host. Without CA, the system's CAs are trusted. Cert and Key are for
// servers that ask for a certificate. Log and error are those of Server.
func (f Files) Client(host string, log logrus.FieldLogger) (*tls.Config, error) {
	w, err := watchFiles(f, log, nil)
	if err != nil {
		return nil, err
	}
	return client(w, host), nil
}

// Dialer is Client for any number of hosts. The function connects to host:port, and completes the handshake.
// It fits http.Transport.DialTLSContext.
func (f Files) Dialer(
	log logrus.FieldLogger,
) (func(ctx context.Context, network, address string) (net.Conn, error), error) {
	w, err := watchFiles(f, log, nil)
	if err != nil {
		return nil, err
	}
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		host, _, err := net.SplitHostPort(address)
		if err != nil {
			return nil, err
		}
		return (&tls.Dialer{Config: client(w, host)}).DialContext(ctx, network, address)
	}, nil
}

func client(w *watched[*credentials], host string) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS12,
		ServerName: host,
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) {
			return &w.current().own, nil
		},
		InsecureSkipVerify: true, // RootCAs cannot change, so VerifyConnection does its work.
		VerifyConnection: func(s tls.ConnectionState) error {
			if host == "" {
				return errors.New("secure: no host, expected the one that the server's certificate names")
			}
			return w.current().verify(s.PeerCertificates, x509.ExtKeyUsageServerAuth, host)
		},
	}
}

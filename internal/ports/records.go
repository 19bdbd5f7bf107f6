package ports

import "crypto/tls"

// ReadRecords is the Read of a connection with TLS, which returns one record at a time. It goes on with the
// records that have arrived, so that the caller can handle their content together.
//
// It sets polling while it does so. The connection below TLS must then answer os.ErrDeadlineExceeded instead
// of waiting for bytes.
func ReadRecords(c *tls.Conn, p []byte, polling *bool) (int, error) {
	n, err := c.Read(p)
	*polling = true
	for more := n; more > 0 && n < len(p) && err == nil; n += more {
		more, _ = c.Read(p[n:]) // TLS repeats all errors but timeouts in the next call.
	}
	*polling = false
	return n, err
}

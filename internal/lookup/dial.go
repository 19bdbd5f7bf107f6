package lookup

import (
	"context"
	"fmt"
	"net"
	"time"
)

// connectTime is how long an address may take to accept a connection.
const connectTime = 5 * time.Second

// Dial connects to the first address of a name that accepts. An address that drops packets delays the next
// one only briefly. Dial ends by itself, also if ctx never does. The error is a *net.OpError.
func Dial(ctx context.Context, network, address string) (net.Conn, error) {
	addresses, err := addressesOf(ctx, address)
	if err != nil {
		return nil, &net.OpError{Op: "dial", Net: network, Err: err}
	}
	return race(ctx, network, addresses, new(net.Dialer).DialContext)
}

// addressesOf returns HOST:PORT for each address of the name, and at least one.
func addressesOf(ctx context.Context, address string) ([]string, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	if host == "" {
		return []string{address}, nil // It stands for this machine.
	}
	ips, err := net.DefaultResolver.LookupIPAddr(ctx, host)
	if err != nil {
		return nil, err
	}
	if len(ips) == 0 {
		return nil, &net.DNSError{Name: host, Err: "no address", IsNotFound: true}
	}
	var addresses []string
	for _, ip := range alternating(ips) {
		addresses = append(addresses, net.JoinHostPort(ip.String(), port))
	}
	return addresses, nil
}

// alternating lets IPv6 and IPv4 take turns, as RFC 8305 asks. So a family that drops all packets delays the
// other only once. The first address stays the first, and each family keeps its order.
func alternating(ips []net.IPAddr) []net.IPAddr {
	var preferred, others, mixed []net.IPAddr
	for _, ip := range ips {
		if isIPv4(ip) == isIPv4(ips[0]) {
			preferred = append(preferred, ip)
		} else {
			others = append(others, ip)
		}
	}
	for i := range max(len(preferred), len(others)) {
		if i < len(preferred) {
			mixed = append(mixed, preferred[i])
		}
		if i < len(others) {
			mixed = append(mixed, others[i])
		}
	}
	return mixed
}

func isIPv4(ip net.IPAddr) bool { return ip.IP.To4() != nil }

type dialer func(ctx context.Context, network, address string) (net.Conn, error)

// dialed is the outcome of one dial.
type dialed struct {
	conn net.Conn
	err  error
}

// race dials the next address after each failure, and after stagger without one. It returns the first
// connection, or the first error.
func race(parent context.Context, network string, addresses []string, dial dialer) (net.Conn, error) {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	outcomes := make(chan dialed)
	var result dialed
	for running := 0; running > 0 || len(addresses) > 0; {
		var next <-chan time.Time
		if len(addresses) > 0 {
			address := addresses[0]
			addresses = addresses[1:]
			running++
			go func() { outcomes <- dialOne(ctx, network, address, dial) }()
			next = time.After(stagger)
		}
		select {
		case <-next:
		case d := <-outcomes:
			running--
			result = better(result, d)
		}
		if result.conn != nil {
			addresses = nil
			cancel()
		}
	}
	return result.conn, result.err
}

// better returns the outcome that counts, and closes a second connection.
func better(earlier, later dialed) dialed {
	if earlier.conn == nil && (later.conn != nil || earlier.err == nil) {
		return later
	}
	if later.conn != nil {
		_ = later.conn.Close() // It has carried nothing.
	}
	return earlier
}

// dialOne has connectTime. That error is no context.DeadlineExceeded, which a caller would take for its own.
func dialOne(parent context.Context, network, address string, dial dialer) dialed {
	ctx, cancel := context.WithCancel(parent)
	defer cancel()
	limit := time.AfterFunc(connectTime, cancel)
	conn, err := dial(ctx, network, address)
	late := !limit.Stop()
	if late && err != nil {
		silent := fmt.Errorf("%s has accepted no connection within %v", address, connectTime)
		err = &net.OpError{Op: "dial", Net: network, Err: silent}
	}
	return dialed{conn, err}
}

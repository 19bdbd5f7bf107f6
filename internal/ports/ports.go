package ports

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"strconv"
	"syscall"
	"time"
)

// Ports from here on, below those that systems give to outgoing connections: a process that is
// down must find its port free when it comes back, and nobody who dials it meanwhile may be
// given that very port and so reach himself.
const (
	first = 20000
	count = 12000
)

// Ports are handed out in blocks. A caller claims a block by a UDP socket at its first port, so that other
// callers, in any program, leave the ports of a process that is down or has not started yet.
const (
	block     = 16
	claimTime = 5 * time.Minute
)

// Free finds n addresses of the loopback interface that nobody listens at. A program that does
// not call Free may take one before it is used.
func Free(n int) ([]string, error) { return FreeAt("127.0.0.1", n) }

// FreeAt is Free for an address of this machine, such as one that other machines reach.
func FreeAt(host string, n int) ([]string, error) {
	var found []string
	from := block * rand.IntN(count/block)
	for i := 0; i < 2*count && len(found) < n && n <= count; i++ {
		port := first + (from+i)%count
		if i < count && i%block == 0 && !claim(port) { // The second pass takes claimed ports, too.
			i += block - 1
			continue
		}
		address := net.JoinHostPort(host, strconv.Itoa(port))
		if slices.Contains(found, address) {
			continue
		}
		l, err := net.Listen("tcp", address)
		if _, unknown := errors.AsType[*net.DNSError](err); unknown || errors.Is(err, syscall.EADDRNOTAVAIL) {
			return nil, fmt.Errorf("%w: %s", err, Advice(err))
		}
		if err != nil {
			continue // Somebody has it.
		}
		if err := l.Close(); err != nil {
			return nil, err
		}
		found = append(found, address)
	}
	if len(found) < n {
		return nil, fmt.Errorf("found %d free ports from %d to %d, expected %d: stop what listens there",
			len(found), first, first+count-1, n)
	}
	return found, nil
}

// claim claims the block that begins at a port, until claimTime has passed or the program ends.
func claim(port int) (claimed bool) {
	socket, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: port})
	if err != nil {
		return false
	}
	time.AfterFunc(claimTime, func() { _ = socket.Close() })
	return true
}

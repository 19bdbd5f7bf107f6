package link

import (
	"net"
	"slices"
	"sync"
)

// lobby has the accepted connections whose greeting is not complete, oldest first. Hosts share its places
// fairly, so that one host cannot keep the others out. It is safe for concurrent use.
type lobby struct {
	places int

	mu      sync.Mutex
	left    sync.Cond // Signals that a connection has left.
	waiting []caller
}

// caller is a connection, and the host that it comes from.
type caller struct {
	conn net.Conn
	host string
}

func newLobby(places int) *lobby {
	l := &lobby{places: places}
	l.left.L = &l.mu
	return l
}

// enter gives a connection a place, or returns false. If all are taken, it closes the oldest connection of
// the host with the most, unless the newcomer's host would then have more. It waits until that one has left.
// One goroutine calls it.
func (l *lobby) enter(conn net.Conn) bool {
	host, _, _ := net.SplitHostPort(conn.RemoteAddr().String())
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.waiting) == l.places {
		of := map[string]int{}
		for _, c := range l.waiting {
			of[c.host]++
		}
		oldest := slices.MaxFunc(l.waiting, func(a, b caller) int { return of[a.host] - of[b.host] })
		if of[oldest.host] <= of[host]+1 {
			return false
		}
		closeConn(oldest.conn)
		for len(l.waiting) == l.places {
			l.left.Wait()
		}
	}
	l.waiting = append(l.waiting, caller{conn, host})
	return true
}

// leave frees the place of a connection.
func (l *lobby) leave(conn net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.waiting = slices.DeleteFunc(l.waiting, func(c caller) bool { return c.conn == conn })
	l.left.Signal()
}

package api

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/sirupsen/logrus"

	"paxon/internal/ports"
)

// mostExcess is the most connections beyond those that are served.
const mostExcess = 64

// connections is a listener with a limited number of open connections. The last of them are excess
// connections: their requests are answered that there are too many.
type connections struct {
	net.Listener
	handler  *handler
	most     int
	makeRoom func() // Closes idle connections when there is an excess one.
	open     atomic.Int64
	free     chan struct{} // Has an element for each connection that can still be opened.
	closed   chan struct{}
	once     sync.Once

	tls        *tls.Config // Nil without TLS.
	log        logrus.FieldLogger
	handshakes prometheus.Counter // Those that have failed.
	warned     atomic.Int64       // The second since 1970 in which the last of them was logged.
}

func limit(l net.Listener, most int, h *handler, makeRoom func()) *connections {
	c := &connections{
		Listener: l, handler: h, most: most, makeRoom: makeRoom,
		free: make(chan struct{}, most), closed: make(chan struct{}),
		tls: h.guard.tls, log: h.monitor.Log(),
		handshakes: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "paxon_api_failed_handshakes_total", Help: "Failed TLS handshakes of HTTP clients.",
		}),
	}
	h.monitor.Register(c.handshakes,
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "paxon_api_connections", Help: "Open connections of HTTP clients.",
		}, func() float64 { return float64(c.open.Load()) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "paxon_api_connections_limit", Help: "Connections of HTTP clients that are served at most.",
		}, func() float64 { return float64(c.served()) }))
	for range most {
		c.free <- struct{}{}
	}
	return c
}

// Accept waits for a connection, and for room for it.
func (c *connections) Accept() (net.Conn, error) {
	for free := false; !free; {
		select {
		case _, free = <-c.free:
		case <-time.After(farewellTime): // Slow clients may hold the excess connections too.
			c.handler.crowd.MakeRoom()
		case <-c.closed:
			return nil, net.ErrClosed
		}
	}
	conn, err := c.Listener.Accept()
	if err != nil {
		c.free <- struct{}{}
		return nil, err
	}
	ports.LimitUnsent(conn, wideBytes)
	if int(c.open.Add(1)) > c.served() {
		c.makeRoom()
	}
	excess := int(c.open.Load()) > c.served() && !c.handler.crowd.MakeRoom()
	pace := c.handler.newPace(conn, conn.RemoteAddr().String())
	return &connection{Conn: conn, from: c, pace: pace, excess: excess}, nil
}

// served returns how many connections are served at a time.
func (c *connections) served() int { return c.most - min((c.most+3)/4, mostExcess) }

// Close ends Accept.
func (c *connections) Close() error {
	c.once.Do(func() { close(c.closed) })
	return c.Listener.Close()
}

// release makes room for another connection.
func (c *connections) release(conn *connection) {
	c.handler.crowd.Leave(conn.pace)
	c.open.Add(-1)
	c.free <- struct{}{}
}

// failed counts a handshake that has failed. It logs one a second at most, since strangers can cause them.
func (c *connections) failed(conn net.Conn, err error) {
	c.handshakes.Inc()
	if now := time.Now().Unix(); c.warned.Swap(now) != now {
		c.log.WithError(err).WithField("client", conn.RemoteAddr().String()).Warn(
			"the TLS handshake of an HTTP client has failed")
	}
}

// refuseExcess rejects requests on excess connections, except those of routes that are always served. It
// closes the connection after the answer.
func refuseExcess(r route) http.HandlerFunc {
	return func(w http.ResponseWriter, request *http.Request) {
		c := connectionOf(request)
		excess := c != nil && c.excess
		if excess {
			w.Header().Set("Connection", "close")
		}
		if !excess || r.always {
			r.serve(w, request)
			return
		}
		refuse(w, request, errTooMany(c.from.served()))
	}
}

func errTooMany(most int) error {
	return refusal(http.StatusServiceUnavailable, "too many connections",
		"more than %d connections: close some, ask another process, or allow this one more by "+
			"apiConnections and file descriptors (ulimit -n, LimitNOFILE=)", most)
}

package api

import (
	"net"
	"net/http"
	"time"

	"paxon/internal/exposure"
	"paxon/node"
	"paxon/node/secure"
)

// This file says whom a server without credentials admits.

// Guard returns a handler that passes a request to next only if the API of the process would admit it. It is
// for the routes of a program, which then take the same tokens and certificates. Without any, they follow the
// keys trustedNetwork and apiHosts. GET /healthz and GET /readyz are treated as in New.
//
// Guard does not know the probes below a prefix. So mount a handler of this package beside it, not behind it.
func Guard(n *node.Node, next http.Handler) http.Handler {
	return guardRoutes(n, accessOf(n.Config()), next)
}

// GuardOpen is Guard for routes that take no credentials, even if the API does. They are served on loopback
// or in a trusted network, under the names that an API without credentials accepts.
func GuardOpen(n *node.Node, next http.Handler) http.Handler {
	a := accessOf(n.Config())
	a.TLS, a.Tokens, a.TokenFile = secure.Files{}, nil, ""
	return guardRoutes(n, a, next)
}

func guardRoutes(n *node.Node, a Access, next http.Handler) http.Handler {
	g := newGuard(a, n.Log())
	g.unready = true
	return g.before(next)
}

// open reports whether the server asks for no credential.
func (g *guard) open() bool { return g.verify == nil && !g.tokens.Required() }

// checkPort applies the rule for ports to the address at which a request has arrived. A client certificate
// that the program's own server has verified is a credential too.
func (g *guard) checkPort(r *http.Request) error {
	verified := r.TLS != nil && len(r.TLS.VerifiedChains) > 0
	p := exposure.Port{
		Kind: exposure.Clients, Protected: verified || !g.open(), Remedy: "a token or a CA for clients",
	}
	if g.trusted {
		p.Trusted = []string{exposure.Clients}
	}
	return p.CheckAt(arrivedAt(r))
}

// exposed returns why a server without credentials refuses a request, or nil. A handler does not know the
// listener of its server, so it judges the address at which each request has arrived.
func (g *guard) exposed(r *http.Request) error {
	if _, overTCP := arrivedAt(r).(*net.TCPAddr); !overTCP {
		return nil // It is a Unix socket, a network in memory, or a call of the handler.
	}
	if err := g.checkPort(r); err != nil {
		return refusal(http.StatusForbidden, "forbidden", "this server has %v", err)
	}
	if tlsOf(r) != nil {
		return nil // A browser accepts the certificate only under a name that it has, so no page can rebind.
	}
	if g.trusted && len(g.hosts) == 0 || exposure.AllowsHost(r.Host, g.hosts) {
		return nil
	}
	return refusal(http.StatusForbidden, "forbidden", "this server has no credentials, and a web page may "+
		"be behind the name %.80q: expected an IP address, localhost, or a name in apiHosts", r.Host)
}

// arrivedAt returns the server's end of the connection of a request, or nil.
func arrivedAt(r *http.Request) net.Addr {
	at, _ := r.Context().Value(http.LocalAddrContextKey).(net.Addr)
	return at
}

// warnExposed logs a refusal of exposed, at most one in a minute. It may mean that the configuration locks
// out all clients, which the probes may not show.
func (g *guard) warnExposed(r *http.Request, err error) {
	minute := time.Now().Unix() / 60
	if g.warned.Swap(minute) != minute {
		g.log.WithError(err).WithField("client", r.RemoteAddr).Warn("refused a client of the HTTP server")
	}
}

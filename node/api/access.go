package api

import (
	"context"
	"crypto/tls"
	"errors"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/node"
	"paxon/node/secure"
)

// Access says who may use a server. The zero value allows every program that reaches it on loopback,
// without TLS.
type Access struct {
	// TLS has the certificate of the server. With a CA, clients need a certificate that it has signed.
	TLS secure.Files
	// Tokens are bearer tokens, and TokenFile is a file with one on each line. If either is set, clients need
	// one of these tokens.
	Tokens    []string
	TokenFile string
	// TokenFileKey is the key of TokenFile in the configuration, for metrics. The default is apiTokenFile.
	TokenFileKey string
	// PublicReads lets every client make GET requests. Only other requests then need a certificate or token.
	// A client without them sees the kinds of the warnings, and not their texts.
	PublicReads bool
	// HideReasons shows the texts of warnings, and why the process has stopped, to no client. It is for a
	// server without credentials whose process has some on another port.
	HideReasons bool
	// TrustedNetwork lets a server without credentials serve at addresses beyond loopback too.
	TrustedNetwork bool
	// Hosts are the public DNS names under which a server without credentials answers. With TrustedNetwork
	// and no Hosts, it answers under all.
	Hosts []string
	// Rewind lets clients set back the agreed time of a state machine, by POST /v1/rewind. It is the method
	// RewindTime of the replica, or nil for a server without that route.
	Rewind func(ctx context.Context) (time.Duration, error)
}

func accessOf(c node.Config) Access {
	a := Access{
		TLS: c.APITLS, Tokens: c.APITokens, TokenFile: c.APITokenFile,
		TrustedNetwork: slices.Contains(c.TrustedNetwork, node.TrustClients),
	}
	if !a.TrustedNetwork || len(c.APIHosts) > 0 {
		a.Hosts = append([]string{c.API, c.Peers[c.Process]}, c.APIHosts...)
	}
	return a
}

// guard admits requests by an Access.
type guard struct {
	tls         *tls.Config                     // Nil without TLS.
	verify      func(tls.ConnectionState) error // Nil if clients need no certificate.
	files       *secure.Watch                   // Of tls.
	tokens      *secure.Secrets
	publicReads bool
	hideReasons bool
	broken      bool // The files could not be read at the start, so no request is admitted.

	trusted bool
	hosts   []string
	// unready makes /readyz fail at an address where the server refuses all clients. A rolling upgrade then
	// stops at the first process. It is false for a monitor, which may be only for probes.
	unready bool
	log     logrus.FieldLogger
	warned  atomic.Int64 // The minute since 1970 in which warnExposed has last logged.
}

func newGuard(a Access, log logrus.FieldLogger) *guard {
	g := &guard{
		publicReads: a.PublicReads, hideReasons: a.HideReasons,
		trusted: a.TrustedNetwork, hosts: slices.Clone(a.Hosts), log: log,
	}
	var tokensErr, tlsErr error
	g.tokens, tokensErr = secure.NewSecrets(a.Tokens, a.TokenFile, log)
	if !a.TLS.IsZero() {
		g.tls, g.files, tlsErr = a.TLS.WatchedServer(log)
	}
	if err := errors.Join(tokensErr, tlsErr); err != nil {
		g.broken = true
		log.WithError(err).Error("the HTTP server rejects all requests: correct its files, and restart")
	}
	if g.tls == nil {
		return g
	}
	g.tls.NextProtos = []string{"http/1.1"}
	// Certificates are verified for requests, not in the handshake. Probes have none, and other clients get a
	// reason instead of an alert. The handshake still proves that a client has the key of its certificate.
	if g.verify, g.tls.VerifyConnection = g.tls.VerifyConnection, nil; g.verify != nil {
		g.tls.ClientAuth = tls.RequestClientCert
	}
	return g
}

// before returns a handler that passes only admitted requests to next.
func (g *guard) before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		public, err := g.public(r), g.transport(r)
		if err == nil && !public {
			err = g.credentials(w.Header(), r)
			if err != nil && g.open() {
				g.warnExposed(r, err)
			}
		}
		if public || err != nil {
			// A stranger must not hold a connection by a body that never comes.
			_ = http.NewResponseController(w).SetReadDeadline(time.Now().Add(strangerTime))
		}
		if err != nil {
			w.Header().Set("Connection", "close")
			refuse(w, r, err)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// strangerTime is how long a request without credentials may last.
const strangerTime = 15 * time.Second

// public says whether a request needs no credentials.
func (g *guard) public(r *http.Request) bool {
	reads := r.Method == http.MethodGet || r.Method == http.MethodHead
	if reads && r.URL.Path == readyPath && g.unready {
		return g.checkPort(r) == nil
	}
	return reads && (g.publicReads || r.URL.Path == healthPath || r.URL.Path == readyPath)
}

// transport returns why no request is served on a connection, or nil.
func (g *guard) transport(r *http.Request) error {
	switch {
	case g.broken:
		return refusal(http.StatusServiceUnavailable, "failed",
			"the files of TLS or of tokens cannot be used: the log of the process has the reason")
	case g.tls != nil && tlsOf(r) == nil:
		return refusal(http.StatusBadRequest, "tls required",
			"a request without TLS: expected https:// instead of http://")
	}
	return nil
}

// credentials returns why a client is not admitted, or nil. It adds the challenge for a token to answer.
func (g *guard) credentials(answer http.Header, r *http.Request) error {
	if g.open() {
		return g.exposed(r)
	}
	if err := g.certificate(r); err != nil {
		return err
	}
	if !g.tokens.Required() {
		return nil
	}
	scheme, token, _ := strings.Cut(r.Header.Get("Authorization"), " ")
	problem := `no token: expected the header "Authorization: Bearer TOKEN"`
	if strings.EqualFold(scheme, "Bearer") {
		if g.tokens.Allows(strings.TrimSpace(token)) {
			return nil
		}
		problem = "an unknown token: expected one that the configuration of this process has"
	}
	answer.Set("WWW-Authenticate", `Bearer realm="paxon"`)
	return refusal(http.StatusUnauthorized, "unauthorized", "%s", problem)
}

// certificate verifies the certificate of a client, once for each connection of a Server.
func (g *guard) certificate(r *http.Request) error {
	c := connectionOf(r)
	if g.verify == nil || c != nil && c.verified {
		return nil
	}
	state := tlsOf(r)
	if len(state.PeerCertificates) == 0 {
		return refusal(http.StatusForbidden, "certificate required",
			"no client certificate: expected one that the CA of this API has signed")
	}
	if err := g.verify(*state); err != nil {
		return refusal(http.StatusForbidden, "certificate required",
			"the client certificate is not accepted (%v): expected one that the CA of this API has signed",
			err)
	}
	if c != nil {
		c.verified = true
	}
	return nil
}

// tlsOf returns the state of the TLS that a request has come by, or nil.
func tlsOf(r *http.Request) *tls.ConnectionState {
	if c := connectionOf(r); c != nil && c.state != nil {
		return c.state
	}
	return r.TLS
}

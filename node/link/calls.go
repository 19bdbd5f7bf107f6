package link

import (
	"crypto/sha256"
	"fmt"
	"net"
	"strconv"
	"strings"

	"paxon/process"
)

// A hello says who calls, and for which process. But with TLS, only a peer with an accepted certificate gets
// one. So the dialer also says it in the first message of TLS, as a second protocol in ALPN that no acceptor
// chooses. That is how Config.Called hears of a process that has another secret.

// negotiator is a SecureConn that carries such a protocol, as those of package secure do.
type negotiator interface {
	// Offer adds a protocol to those that the Handshake of a dialer offers.
	Offer(protocol string)
	// Offered returns the protocols that the Handshake of an acceptor has got, even if it has failed.
	Offered() []string
}

// callPrefix begins the protocol of a call to a process. The number of the caller follows. The text is not
// encrypted, so it has a hash in place of the cluster's name.
func callPrefix(cluster string, to process.ID) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%d %s", to, cluster))
	return fmt.Sprintf("%s-call-%x-", Protocol, sum[:8])
}

// announce says in the handshake of a dialled connection which process this one calls.
func (l *Links) announce(conn net.Conn, to process.ID) {
	if n, can := conn.(negotiator); can {
		n.Offer(fmt.Sprintf("%s%d", callPrefix(l.config.Cluster, to), l.config.Self))
	}
}

// calledByTLS reports a call whose handshake has failed, if one of its protocols names this process.
func (l *Links) calledByTLS(protocols []string, failure error) {
	prefix := callPrefix(l.config.Cluster, l.config.Self)
	for _, protocol := range protocols {
		number, meant := strings.CutPrefix(protocol, prefix)
		from, err := strconv.ParseUint(number, 10, 16)
		if meant && err == nil {
			l.called(hello{Cluster: l.config.Cluster, From: process.ID(from), To: l.config.Self}, failure)
			return
		}
	}
}

// called reports a call to Config.Called, if it is meant for this process.
func (l *Links) called(h hello, failure error) {
	meant := h.Cluster == l.config.Cluster && h.To == l.config.Self && h.From != 0
	if meant && l.config.Called != nil {
		l.config.Called(h.From, failure)
	}
}

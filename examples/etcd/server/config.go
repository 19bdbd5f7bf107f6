package server

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"time"
	"unicode/utf8"

	"google.golang.org/grpc"

	"paxon/internal/exposure"
	"paxon/node"
	"paxon/node/secure"
)

// Config describes one process. The fields with a yaml name are the keys of its file, and a zero field stands
// for its default.
type Config struct {
	// Listen is the host:port for etcd's clients. Open does not listen: see Serve.
	Listen string `yaml:"listen"`
	// Advertise is the URL that MemberList gives for this process. The default is made from Listen.
	Advertise string `yaml:"advertise"`
	// TLS has the files for TLS with clients. With a CA, clients need a certificate too.
	TLS secure.Files `yaml:"tls"`

	// QuotaBytes is the size of the store from which this process refuses puts and leases, by default 2 GiB.
	QuotaBytes int64 `yaml:"quotaBytes"`
	// ClientBytes is the memory for the calls, messages and watchers of all clients, by default 256 MiB.
	ClientBytes int64 `yaml:"clientBytes"`
	// MaxConnections is the most connections of clients, by default 6,000. The limit on file descriptors may
	// lower it.
	MaxConnections int `yaml:"maxConnections"`
	// KeepRevisions makes the cluster compact all but so many revisions. By default only clients compact.
	KeepRevisions int64 `yaml:"keepRevisions"`
	// ProgressInterval is the time between the progress notifications of an idle watch, by default 10 min.
	ProgressInterval time.Duration `yaml:"progressInterval"`
	// ImageBytes is that of machine.Config.
	ImageBytes int64 `yaml:"imageBytes"`
	// Journal is a new file that gets each command that this process applies: see ReadJournal. It is for
	// checkers, and grows without a bound. By default there is none.
	Journal string `yaml:"journal"`

	// Node describes the process in its cluster.
	Node node.Config `yaml:"node"`
	// Options are added to those of the gRPC server. Credentials or a tap handle among them
	// switch ClientBytes and MaxConnections off.
	Options []grpc.ServerOption `yaml:"-"`
}

// Check returns the first mistake in the configuration as a *node.ConfigError, or nil.
func (c Config) Check() error {
	if _, _, err := net.SplitHostPort(c.Listen); err != nil {
		return &node.ConfigError{Key: "listen", Came: fmt.Sprintf("%q", c.Listen), Expected: "host:port"}
	}
	return cmp.Or(belowNode(c.Node.Check()), c.checkOwn())
}

// CheckExposure returns a *node.ConfigError if other machines could use a port without a credential, and the
// trustedNetwork of Node does not allow that. Open and Server.Serve apply the same rule.
func (c Config) CheckExposure() error {
	if err := c.clientsPort().Check(c.Listen); err != nil {
		return node.AtKey("listen", err)
	}
	return belowNode(c.Node.CheckExposure())
}

func (c Config) clientsPort() exposure.Port {
	return exposure.Port{
		Kind: exposure.Clients, Protected: c.TLS.CA != "", Trusted: c.Node.TrustedNetwork,
		Remedy: "a ca under tls, or an address of 127.0.0.1",
	}
}

// belowNode puts the key of a *node.ConfigError below the key node.
func belowNode(err error) error {
	if wrong, ok := errors.AsType[*node.ConfigError](err); ok {
		wrong.Key = "node: " + wrong.Key
	}
	return err
}

// checkOwn checks what Open needs, and package machine does not check.
func (c Config) checkOwn() error {
	if url := c.Effective().Advertise; !utf8.ValidString(url) {
		return &node.ConfigError{Key: "advertise", Came: fmt.Sprintf("%q", url), Expected: "a URL in UTF-8"}
	}
	return cmp.Or(
		notNegative("quotaBytes", c.QuotaBytes), notNegative("keepRevisions", c.KeepRevisions),
		notNegative("progressInterval", c.ProgressInterval), notNegative("imageBytes", c.ImageBytes),
		notNegative("clientBytes", c.ClientBytes), notNegative("maxConnections", c.MaxConnections),
		node.CheckTLSKeys("tls", c.TLS),
	)
}

func notNegative[N ~int | ~int64](key string, n N) error {
	if n < 0 {
		return &node.ConfigError{Key: key, Came: fmt.Sprint(n), Expected: "more than 0, or 0 for the default"}
	}
	return nil
}

// Effective returns the configuration with the defaults of this package.
func (c Config) Effective() Config {
	scheme := "http://"
	if c.TLS.Cert != "" {
		scheme = "https://"
	}
	if c.Listen != "" {
		c.Advertise = cmp.Or(c.Advertise, scheme+c.Listen)
	}
	c.QuotaBytes = cmp.Or(c.QuotaBytes, 2<<30)
	c.ClientBytes, c.MaxConnections = cmp.Or(c.ClientBytes, 256<<20), cmp.Or(c.MaxConnections, 6000)
	c.ProgressInterval = cmp.Or(c.ProgressInterval, 10*time.Minute)
	return c
}

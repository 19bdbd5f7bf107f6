package host

import (
	"slices"

	"paxon/internal/exposure"
	"paxon/node"
)

// CheckExposure returns a *node.ConfigError if other machines could use a port without a credential, and
// TrustedNetwork does not allow that. It may look names up. Open applies the same rule.
func (c Config) CheckExposure() error {
	return node.OneMistake(
		c.broadcast().CheckExposure(),
		node.AtKey("redis", c.clientsPort().Check(c.Redis)),
		node.AtKey("metrics", c.clientsPort().Check(c.Metrics)),
	)
}

// clientsPort describes the ports for clients and for metrics. If certificates are the only credentials, the
// latter lets other machines only read what it also shows to a client without the password.
func (c Config) clientsPort() exposure.Port {
	return exposure.Port{
		Kind: exposure.Clients, Trusted: c.TrustedNetwork,
		Protected: c.RequirePass != "" || c.RequirePassFile != "" || c.RedisTLS.CA != "",
		Remedy:    "requirepassFile, a ca under redisTLS, or an address of 127.0.0.1",
	}
}

func (c Config) trustsClients() bool { return slices.Contains(c.TrustedNetwork, node.TrustClients) }

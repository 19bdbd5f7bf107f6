package nodetest

import (
	"context"

	"paxon/internal/hidden"
	"paxon/internal/services"
	"paxon/node"
)

// host is what a node.Node and node.Registers share.
type host interface {
	Done() <-chan struct{}
	Err() error
	AwaitFounding(ctx context.Context) error
	Fail(why error)
	Close() error
	hidden.Holder[services.Set]
}

// open starts a process. Registers get those fields of the configuration that they have too.
func (c Config) open(of node.Config) (host, error) {
	if c.OpenRegisters == nil {
		return c.Open(of)
	}
	return c.OpenRegisters(node.RegistersConfig{
		Cluster: of.Cluster, Process: of.Process, Dir: of.Dir, Codec: of.Codec, Peers: of.Peers,
		Addresses: of.Addresses, Join: of.Join, Log: of.Log, Listen: of.Listen, TLS: of.TLS,
		AutoInit:  of.AutoInit,
		LogFormat: of.LogFormat, Preset: of.Preset, Timeouts: of.Timeouts, Storage: of.Storage,
		Logger: of.Logger, Network: of.Network, Stream: of.Stream, TrustedNetwork: of.TrustedNetwork,
	})
}

package secure

import (
	"crypto/x509"
	"fmt"
	"slices"

	"github.com/sirupsen/logrus"

	"paxon/node/link"
	"paxon/process"
)

// WaryNetwork is Network for Byzantine processes, which may lie. It also rejects certificates with which one
// process could pass for another: see CheckWaryProcess.
func WaryNetwork(
	inner link.Network, files Files, cluster string, self process.ID, log logrus.FieldLogger,
) link.Network {
	return newNetwork(inner, files, identity{cluster, self, true}, log)
}

// CheckWaryProcess is CheckProcess for the Byzantine processes of WaryNetwork. The certificate must name no
// other process, and must not be a CA. No CA above it may name a process.
func (f Files) CheckWaryProcess(cluster string, self process.ID) error {
	_, err := watchProcess(f, identity{cluster, self, true}, nil)
	return err
}

// single returns how the holder of a verified certificate could pass for a second process, or nil.
func single(chains [][]*x509.Certificate) error {
	for _, chain := range chains {
		switch leaf := chain[0]; {
		case len(processesOf(leaf)) > 1:
			return fmt.Errorf("it names several processes, %s", named(leaf))
		case leaf.IsCA:
			return fmt.Errorf("it may sign certificates of other processes than %s", named(leaf))
		}
		if i := slices.IndexFunc(chain[1:], func(c *x509.Certificate) bool {
			return len(processesOf(c)) > 0
		}); i >= 0 {
			return fmt.Errorf("the process %s has signed it", named(chain[1+i]))
		}
	}
	return nil
}

package nodetest

import (
	"sync"

	"paxon/node/secure"
	"paxon/node/secure/credentials"
	"paxon/process"
)

// ClientKeys is how many clients have a key in a cluster. Their IDs begin at process.FirstClientKey.
const ClientKeys = 4

// keyring has the certificates and the keys of a cluster.
type keyring struct {
	once    sync.Once
	dir     credentials.Dir
	cluster string
	err     error
}

// credentials makes the files at its first call. Config.Configure may have changed the cluster's name.
func (c *Cluster) credentials(cluster string) (credentials.Dir, error) {
	k := &c.keyring
	k.once.Do(func() {
		k.cluster = cluster
		k.err = k.dir.Make(cluster, c.ids[:c.config.Processes], ClientKeys)
	})
	return k.dir, k.err
}

// Keys returns the files with which a process or a client signs. A cluster of a Byzantine variant makes them
// by itself, along with certificates for its links.
func (c *Cluster) Keys(id process.ID) secure.KeyFiles {
	c.t.Helper()
	dir, err := c.credentials(clusterName)
	if err != nil {
		c.t.Fatalf("nodetest: the keys: %v", err)
	}
	return dir.Keys(id)
}

// Signer returns the Signer of a process or a client, from its Keys.
func (c *Cluster) Signer(id process.ID) *secure.Signer {
	c.t.Helper()
	s, err := c.Keys(id).Open(c.keyring.cluster)
	if err != nil {
		c.t.Fatalf("nodetest: the key of %d: %v", id, err)
	}
	return s
}

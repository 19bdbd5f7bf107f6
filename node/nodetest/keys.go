package nodetest

import (
	"paxon/internal/credentials"
	"paxon/node/secure"
	"paxon/process"
)

// ClientKeys is how many clients have a key in a cluster. Their IDs begin at process.FirstClientKey.
const ClientKeys = 4

func (c *Cluster) makeCredentials() (credentials.Dir, error) {
	dir := credentials.Dir(c.t.TempDir())
	return dir, dir.Make(clusterName, c.ids[:c.config.Processes], ClientKeys)
}

// Keys returns the files with which a process or a client signs. A cluster of a Byzantine variant makes them
// by itself, along with certificates for its links.
func (c *Cluster) Keys(id process.ID) secure.KeyFiles {
	c.t.Helper()
	dir, err := c.credentials()
	if err != nil {
		c.t.Fatalf("nodetest: the keys: %v", err)
	}
	return dir.Keys(id)
}

// Signer returns the Signer of a process or a client, from its Keys.
func (c *Cluster) Signer(id process.ID) *secure.Signer {
	c.t.Helper()
	s, err := c.Keys(id).Open(clusterName)
	if err != nil {
		c.t.Fatalf("nodetest: the key of %d: %v", id, err)
	}
	return s
}

package clientcmd

import (
	"errors"

	"github.com/spf13/pflag"

	"paxon/client"
)

// AddCluster adds the flag that names the cluster of a command. It has no variable, because PAXON_CLUSTER
// configures a process.
func (c *Connection) AddCluster(f *pflag.FlagSet) {
	f.StringVar(&c.cluster, "cluster", "",
		"stop at a cluster of another `NAME`, such as a restored one (default the first that answers)")
}

// pinned is Clients for a command that reconnects by itself. All of them talk to one cluster.
func (c *Connection) pinned() ([]*client.Client, error) {
	all, err := c.Clients()
	pin := client.NewPin(c.cluster)
	for i := range all {
		all[i] = all[i].Pinned(pin)
	}
	return all, err
}

// refusedAs reports whether a process has refused a request with that status.
func refusedAs(err error, status string) bool {
	refused, ok := errors.AsType[*client.RefusedError](err)
	return ok && refused.Status == status
}

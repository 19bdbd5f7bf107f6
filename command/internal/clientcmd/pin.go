package clientcmd

import (
	"cmp"
	"errors"
	"regexp"
	"strings"

	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/tob"
)

// AddCluster adds the flag that names the cluster of a command. It has no variable, because PAXON_CLUSTER
// configures a process.
func (c *Connection) AddCluster(f *pflag.FlagSet) {
	f.StringVar(&c.cluster, "cluster", "",
		"stop at a cluster of another `NAME`, such as a restored one (default the first that answers)")
}

// pinned is Clients for a command that reconnects by itself. All of them talk to one cluster. A reader
// passes the position at which it begins.
func (c *Connection) pinned(from tob.Position) ([]*client.Client, error) {
	all, err := c.Clients()
	c.pin = client.NewPin(c.cluster)
	if c.cluster == "" {
		c.pin = client.NewPinAt(from)
	}
	for i := range all {
		all[i] = all[i].Pinned(c.pin)
	}
	return all, err
}

// clusterFlag returns the flag that holds a later command to the same cluster, behind a space and quoted for
// a shell. It is empty as long as no name is known.
func (c *Connection) clusterFlag() string {
	name := cmp.Or(c.pin.Cluster(), c.cluster)
	if name == "" {
		return ""
	}
	if !regexp.MustCompile(`^[\w.-]+$`).MatchString(name) {
		name = "'" + strings.ReplaceAll(name, "'", `'\''`) + "'"
	}
	return " --cluster " + name
}

// refusedAs reports whether a process has refused a request with that status.
func refusedAs(err error, status string) bool {
	refused, ok := errors.AsType[*client.RefusedError](err)
	return ok && refused.Status == status
}

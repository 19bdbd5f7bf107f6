package clientcmd

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/node/secure"
)

// AddLiars adds the flag of a command that can ask all processes of a Byzantine cluster.
func (c *Connection) AddLiars(f *pflag.FlagSet, byDefault string) {
	f.String("liars", "", "believe only what more than `N` processes of --to answer alike (or "+
		variable("liars")+"; default "+byDefault+")")
}

// AddSigning adds the flags with which a command signs as a client.
func (c *Connection) AddSigning(f *pflag.FlagSet) {
	f.String("signing-key", "", "`FILE` of the client's private key, for a Byzantine cluster (or "+
		variable("signing-key")+")")
	f.String("public-keys", "", "`FILE` of the cluster's public keys, with --signing-key (or "+
		variable("public-keys")+")")
}

// quorum returns the processes as a quorum without a key. Without --liars, so many may lie. The error is a
// *cli.UsageError.
func (c *Connection) quorum(processes []*client.Client, liars int) (*client.Quorum, int, error) {
	if text := strings.TrimSpace(c.value("liars")); text != "" {
		var err error
		if liars, err = strconv.Atoi(text); err != nil || liars < 0 {
			return nil, 0, c.wrong("liars", fmt.Errorf("%q: expected a number, such as 1", text))
		}
	}
	q, err := client.NewQuorum(processes, liars, nil)
	if err != nil {
		return nil, 0, c.wrong("to", err)
	}
	return q, liars, nil
}

// signer makes a quorum with a key. A signature includes the name of the cluster, so it asks the processes.
type signer func(context.Context) (*client.Quorum, error)

// signing returns nil without --signing-key. The error is a *cli.UsageError.
func (c *Connection) signing(processes []*client.Client) (signer, error) {
	files := secure.KeyFiles{Private: c.value("signing-key"), Public: c.value("public-keys")}
	switch {
	case files.Private == "" && files.Public != "" && c.flags.Changed("public-keys"):
		// The variable alone is no mistake: it is also for the command status.
		return nil, c.wrong("public-keys", errors.New("no key is given: expected --signing-key too"))
	case files.Private == "" && c.value("liars") == "":
		return nil, nil
	case files.Private == "":
		return nil, c.wrong("liars", errors.New("no key is given: expected --signing-key too"))
	case files.Public == "":
		return nil, c.wrong("signing-key", errors.New("no public keys are given: expected --public-keys too"))
	}
	reader, liars, err := c.quorum(processes, (len(processes)-1)/3)
	if err != nil {
		return nil, err
	}
	open := func(cluster string) (*client.Quorum, error) {
		key, err := files.Open(cluster)
		if file, ok := errors.AsType[*secure.FileError](err); ok {
			flag := map[string]string{"private": "signing-key", "public": "public-keys"}[file.Key]
			return nil, c.wrong(flag, &secure.FileError{Came: file.Came, Expected: file.Expected})
		} else if err != nil {
			return nil, err
		}
		q, err := client.NewQuorum(processes, liars, key)
		if err != nil {
			return nil, c.wrong("signing-key", err)
		}
		return q, nil
	}
	if _, err := open("any"); err != nil { // Mistakes in the files show before a process is asked.
		return nil, err
	}
	return func(ctx context.Context) (*client.Quorum, error) {
		cluster, err := reader.Cluster(ctx)
		if err != nil {
			return nil, err
		}
		c.cluster = cluster
		return open(cluster)
	}, nil
}

//go:build hunt

package main

import (
	"context"
	"flag"
	"fmt"
	"net"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"paxon/seasons/catalog"
)

// These flags choose what Kubernetes and etcdctl judge.
var (
	variantFlag   = flag.String("variant", catalog.Default, "the name of the composition")
	programFlag   = flag.String("program", "", "a program that calls program.Main with its own seasons")
	processesFlag = flag.Int("processes", 3, "the number of processes")
)

// folder returns a directory that stays if the test fails.
func folder(t *testing.T) string {
	t.Helper()
	dir, err := emptyFolder("")
	require.NoError(t, err)
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("the files are in", dir)
		} else {
			require.NoError(t, os.RemoveAll(dir))
		}
	})
	return dir
}

// startCluster returns the cluster of the flags once it serves. The caller must close it.
func startCluster(ctx context.Context, t *testing.T, dir, progressInterval string) (*cluster, error) {
	t.Helper()
	o := options{
		variant: *variantFlag, program: *programFlag, processes: *processesFlag, dir: dir,
		patience: 2 * time.Minute,
	}
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	settings := fmt.Sprintf("progressInterval: %s\nimageBytes: 65536\nnode:\n", progressInterval)
	c, err := newCluster(o, 0, settings, func(err error) {
		t.Error(err)
		fail(err)
	})
	if err != nil {
		return nil, err
	}
	if err = c.start(c.serving...); err == nil {
		err = c.serves(ctx)
	}
	if err != nil {
		c.close()
	}
	return c, err
}

// serves waits until each process has answered a read.
func (c *cluster) serves(ctx context.Context) error {
	for _, m := range c.serving {
		err := c.insist(ctx, m.id.String()+" answers a read", func(ctx context.Context) error {
			conn, err := net.Dial("tcp", m.clients) // After a refusal, etcd's client would wait for a second.
			if err != nil {
				return err
			}
			defer conn.Close()
			client, err := clientv3.New(clientv3.Config{Endpoints: []string{m.clients}, Logger: zap.NewNop()})
			if err != nil {
				return err
			}
			defer client.Close()
			_, err = client.Get(ctx, probeKey)
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

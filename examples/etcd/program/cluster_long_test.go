//go:build long

package program

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"paxon/examples/internal/trio/operator"
	"paxon/examples/nearest"
	"paxon/seasons/catalog"
)

// local returns a cluster whose ports are free, and below those that the system hands out.
func local(t *testing.T) cluster {
	t.Helper()
	t.Setenv(child, "yes")
	known, err := catalog.New(nearest.Season())
	require.NoError(t, err)
	c := cluster{dir: t.TempDir(), name: "etcd", variant: "fall+nearest+spring", processes: 3, known: known}
	for free := 0; free < 3*c.processes; {
		c.port, free = 4000+rand.N(2000), 0
		for i := range 3 * c.processes {
			if l, err := net.Listen("tcp", c.address(1+i/3, i%3*linkPorts)); err == nil && l.Close() == nil {
				free++
			}
		}
	}
	require.NoError(t, c.check())
	return c
}

// begin runs a cluster. Await returns the next line with a prefix.
func begin(ctx context.Context, t *testing.T, c cluster) (await func(string) string, stop func() error) {
	t.Helper()
	ctx, cancel := context.WithCancel(ctx)
	r, w := io.Pipe()
	c.out = w
	ended := make(chan error, 1)
	go func() {
		err := c.run(ctx)
		w.CloseWithError(err)
		ended <- err
	}()
	stop = sync.OnceValue(func() error {
		cancel()
		r.Close()
		return <-ended
	})
	t.Cleanup(func() { _ = stop() })
	lines := bufio.NewScanner(r)
	return func(prefix string) string {
		for lines.Scan() {
			if strings.HasPrefix(lines.Text(), prefix) {
				return lines.Text()
			}
		}
		require.FailNow(t, "the cluster has ended", "before %q: %v", prefix, lines.Err())
		return ""
	}, stop
}

func kv(t *testing.T, address string) pb.KVClient {
	t.Helper()
	conn, err := grpc.NewClient(address, grpc.WithTransportCredentials(insecure.NewCredentials()))
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	return pb.NewKVClient(conn)
}

func TestAClusterOutlivesAKillAndARestart(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	c := local(t)
	await, stop := begin(ctx, t, c)
	var pid int
	_, err := fmt.Sscanf(await("p1"), "p1: pid %d,", &pid)
	require.NoError(t, err)
	require.Contains(t, await(readyLine), c.endpoints())
	first, err := os.FindProcess(pid)
	require.NoError(t, err)
	require.NoError(t, first.Kill())
	require.Contains(t, await("p1"), "killed")
	require.Contains(t, await("To start it again"), c.path(1, ".yaml"))
	_, err = kv(t, c.address(2, 0)).Put(ctx, &pb.PutRequest{Key: []byte("a"), Value: []byte("kept")})
	require.NoError(t, err)
	require.NoError(t, stop())

	await, stop = begin(ctx, t, c)
	await(readyLine)
	r, err := kv(t, c.address(1, 0)).Range(ctx, &pb.RangeRequest{Key: []byte("a")})
	require.NoError(t, err)
	require.Equal(t, "kept", string(r.Kvs[0].Value))
	require.NoError(t, stop())
}

func TestABackupRestoresKeysAndRevisions(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	old := local(t)
	await, stop := begin(ctx, t, old)
	await(readyLine)
	writer := kv(t, old.address(1, 0))
	for _, key := range []string{"a", "b", "a"} {
		_, err := writer.Put(ctx, &pb.PutRequest{Key: []byte(key), Value: []byte("kept")})
		require.NoError(t, err)
	}
	all := &pb.RangeRequest{Key: []byte("a"), RangeEnd: []byte("z")}
	before, err := writer.Range(ctx, all)
	require.NoError(t, err)
	require.Len(t, before.Kvs, 2)
	file, name := operator.Backup(t, old.address(2, operatorPorts))
	lost, err := writer.Put(ctx, &pb.PutRequest{Key: []byte("lost")})
	require.NoError(t, err)
	require.NoError(t, stop())

	c := local(t)
	for p := 1; p <= c.processes; p++ {
		operator.Restore(t, file, name, c.path(p, ""))
	}
	c.name = name
	await, stop = begin(ctx, t, c)
	await(readyLine)
	for p := 1; p <= c.processes; p++ {
		after, err := kv(t, c.address(p, 0)).Range(ctx, all)
		require.NoError(t, err)
		require.Equal(t, fmt.Sprint(before.Kvs), fmt.Sprint(after.Kvs))
		require.Greater(t, after.Header.Revision, lost.Header.Revision)
	}
	put, err := kv(t, c.address(3, 0)).Put(ctx, &pb.PutRequest{Key: []byte("c")})
	require.NoError(t, err)
	require.Greater(t, put.Header.Revision, lost.Header.Revision)
	all.Revision = lost.Header.Revision
	_, err = kv(t, c.address(1, 0)).Range(ctx, all)
	require.ErrorContains(t, err, "compacted")
	require.NoError(t, stop())
}

func TestAProcessWithoutAReplicaVotes(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	c := local(t)
	c.variant = "roles=pl.pl.a" // The only acceptor keeps no history.
	await, stop := begin(ctx, t, c)
	await(readyLine)
	_, err := kv(t, c.address(1, 0)).Put(ctx, &pb.PutRequest{Key: []byte("a")})
	require.NoError(t, err)
	require.NoError(t, stop())
}

func TestATakenPortEndsTheStart(t *testing.T) {
	c := local(t)
	taken, err := net.Listen("tcp", c.address(2, 0))
	require.NoError(t, err)
	defer taken.Close()
	c.out = io.Discard
	err = c.run(t.Context())
	require.ErrorContains(t, err, "p2 has failed: ")
	require.ErrorContains(t, err, c.address(2, 0))
}

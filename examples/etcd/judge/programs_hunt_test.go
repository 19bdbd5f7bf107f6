//go:build hunt

package main

import (
	"bufio"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// tool returns the path of a program of Kubernetes or etcd. It installs a missing one into the user's cache.
func tool(t *testing.T, name string) string {
	t.Helper()
	cache, err := os.UserCacheDir()
	require.NoError(t, err)
	prefix := filepath.Join(cache, "paxon", "kubernetes")
	installed := filepath.Join(prefix, "bin", name)
	for _, place := range []string{name, installed} {
		if path, err := exec.LookPath(place); err == nil {
			return path
		}
	}
	install := exec.CommandContext(t.Context(), "micromamba", "create", "-y", "-p", prefix,
		"--override-channels", "-c", "conda-forge", "kubernetes-server", "kubernetes-client", "etcd")
	output, err := install.CombinedOutput()
	require.NoError(t, err, "%s\n%s is missing: put it into the PATH, or install micromamba and run: %v",
		output, name, install)
	return installed
}

// stage is a cluster, and one of the programs as its client.
type stage struct {
	*cluster
	t    *testing.T
	ctx  context.Context
	line []string // The program with its flags.
}

func newStage(t *testing.T) *stage {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Minute)
	t.Cleanup(cancel)
	c, err := startCluster(ctx, t, folder(t), "1s")
	require.NoError(t, err)
	t.Cleanup(c.close)
	return &stage{cluster: c, t: t, ctx: ctx}
}

// command inherits no variable. So no setting of the user leads a program to another cluster.
func (s *stage) command(ctx context.Context, line ...string) *exec.Cmd {
	command := exec.CommandContext(ctx, line[0], line[1:]...)
	command.Env, command.SysProcAttr = []string{"HOME=" + s.dir, "ETCDCTL_API=3"}, tethered()
	return command
}

func (s *stage) call(ctx context.Context, input, args string) (string, error) {
	command := s.command(ctx, slices.Concat(s.line, strings.Fields(args))...)
	command.Stdin = strings.NewReader(input)
	output, err := command.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("%s: %w: %s", args, err, exit.Stderr)
	}
	return strings.TrimSpace(string(output)), err
}

// must returns the output of a call, which has one attempt.
func (s *stage) must(input, format string, args ...any) string {
	s.t.Helper()
	output, err := s.call(s.ctx, input, fmt.Sprintf(format, args...))
	require.NoError(s.t, err)
	return output
}

// await repeats a call that only reads, until it has an output.
func (s *stage) await(want, args string) {
	s.t.Helper()
	require.NoError(s.t, s.insist(s.ctx, args+" prints "+want, func(ctx context.Context) error {
		output, err := s.call(ctx, "", args)
		if err == nil && output != want {
			err = fmt.Errorf("it prints %q", output)
		}
		return err
	}))
}

// follow starts a call that goes on. Next returns its next line, and stop ends it in order.
func (s *stage) follow(args string) (next func() string, stop func()) {
	s.t.Helper()
	ctx, cancel := context.WithCancel(s.ctx)
	command := s.command(ctx, slices.Concat(s.line, strings.Fields(args))...)
	command.Cancel = func() error { return command.Process.Signal(syscall.SIGTERM) }
	command.WaitDelay = time.Minute
	output, err := command.StdoutPipe()
	require.NoError(s.t, err)
	require.NoError(s.t, command.Start())
	stop = sync.OnceFunc(func() {
		cancel()
		_ = command.Wait() // It reports the signal.
	})
	s.t.Cleanup(stop)
	lines := bufio.NewScanner(output)
	return func() string {
		require.True(s.t, lines.Scan(), "%s has ended", args)
		return lines.Text()
	}, stop
}

// withoutEach kills one process after the other, and calls a function while it is down.
func (s *stage) withoutEach(work func(name string)) {
	s.t.Helper()
	for _, m := range s.serving {
		kill(m)
		work(m.id.String())
		require.NoError(s.t, s.start(m))
		require.NoError(s.t, s.serves(s.ctx))
	}
}

func withEtcdctl(t *testing.T) *stage {
	t.Helper()
	etcdctl, s := tool(t, "etcdctl"), newStage(t)
	s.line = []string{etcdctl, "--endpoints", strings.Join(s.endpoints(), ","), "--command-timeout", "1m"}
	return s
}

func TestEtcdctl(t *testing.T) {
	s := withEtcdctl(t)
	t.Log(s.must("", "version"))
	watched, _ := s.follow("watch --rev 1 --prefix k/")
	s.withoutEach(func(down string) {
		key := "k/" + down
		s.await("", "get "+key)
		require.Equal(t, "OK", s.must("", "put %s 1", key))
		txn := fmt.Sprintf("value(%q) = \"1\"\n\nput %s 2\n\nget %[2]s\n\n", key, key)
		require.Contains(t, s.must(txn, "txn"), "SUCCESS")
		require.Contains(t, s.must(txn, "txn"), "FAILURE")
		for _, line := range []string{"PUT", key, "1", "PUT", key, "2"} {
			require.Equal(t, line, watched())
		}

		lease := strings.Fields(s.must("", "lease grant 15"))[1]
		s.must("", "put leased x --lease %s", lease)
		s.await("", "get leased")
	})
	require.Equal(t, "k/p1\n1", s.must("", "get k/p1 --rev 2"))
	s.must("", "compact 3")
	_, err := s.call(s.ctx, "", "get k/p1 --rev 2")
	require.ErrorContains(t, err, "required revision has been compacted")
}

// The first holder keeps its lock and its office through all kills, and the second one waits.
func TestEtcdctlLocksAndElects(t *testing.T) {
	s := withEtcdctl(t)
	locked, unlock := s.follow("lock --ttl 60 mutex")
	elected, resign := s.follow("elect office first")
	firstLock := locked()
	require.Regexp(t, "^mutex/", firstLock)
	require.Regexp(t, "^office/", elected())
	require.Equal(t, "first", elected())
	lockedNext, _ := s.follow("lock --ttl 60 mutex")
	electedNext, _ := s.follow("elect office second")
	const queue = "get --prefix office/ --sort-by CREATE --order ASCEND --print-value-only"
	s.await("first\nsecond", queue)
	s.withoutEach(func(string) {
		s.await("first\nsecond", queue)
		s.await(firstLock, "get --prefix mutex/ --sort-by CREATE --order ASCEND --limit 1 --keys-only")
	})
	unlock()
	s.await(lockedNext(), "get --prefix mutex/ --keys-only")
	resign()
	require.Regexp(t, "^office/", electedNext())
	require.Equal(t, "second", electedNext())
	s.await("second", queue)
}

// withKubectl also runs kube-apiserver on the cluster.
func withKubectl(t *testing.T) *stage {
	t.Helper()
	apiserver, kubectl, s := tool(t, "kube-apiserver"), tool(t, "kubectl"), newStage(t)
	file := func(name string) string { return filepath.Join(s.dir, name) }
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	der, err := x509.MarshalECPrivateKey(key)
	require.NoError(t, err)
	token, block := rand.Text(), &pem.Block{Type: "EC PRIVATE KEY", Bytes: der}
	require.NoError(t, os.WriteFile(file("key"), pem.EncodeToMemory(block), 0o600))
	require.NoError(t, os.WriteFile(file("tokens"), []byte(token+",admin,1,system:masters\n"), 0o600))
	free, err := freePorts(1)
	require.NoError(t, err)
	host, port, err := net.SplitHostPort(free[0])
	require.NoError(t, err)
	log, err := os.Create(file("kube-apiserver.log"))
	require.NoError(t, err)
	defer log.Close()

	ctx, cancel := context.WithCancel(s.ctx)
	server := s.command(ctx, apiserver, "--etcd-servers", "http://"+strings.Join(s.endpoints(), ",http://"),
		"--bind-address", host, "--advertise-address", host, "--secure-port", port, "--cert-dir", s.dir,
		"--endpoint-reconciler-type", "none", "--service-cluster-ip-range", "127.41.0.0/24",
		"--service-account-issuer", "https://"+free[0], "--service-account-key-file", file("key"),
		"--service-account-signing-key-file", file("key"), "--token-auth-file", file("tokens"),
		"--authorization-mode", "RBAC", "--etcd-compaction-interval", "5s", "--event-ttl", "5s")
	server.Stderr = log
	require.NoError(t, server.Start())
	t.Cleanup(func() {
		cancel()
		_ = server.Wait() // It reports the kill.
	})
	s.line = []string{
		kubectl, "--server", "https://" + free[0], "--certificate-authority", file("apiserver.crt"),
		"--token", token,
	}
	s.await("ok", "get --raw /readyz")
	s.await("namespace/default", "get namespace default -o name")
	return s
}

func TestKubeAPIServer(t *testing.T) {
	const event = `{"apiVersion": "v1", "kind": "Event", "metadata": {"name": %q},
		"involvedObject": {"kind": "ConfigMap", "namespace": "default", "name": "counter"}}`
	s := withKubectl(t)
	t.Log(s.must("", "version"))
	roles := s.must("", "get clusterroles -o name --chunk-size 0")
	require.Greater(t, strings.Count(roles, "\n"), 30)
	s.must("", "create configmap counter --from-literal down=none")
	watched, _ := s.follow(`get configmap counter --watch -o jsonpath={.data.down}{"\n"}`)
	require.Equal(t, "none", watched())

	s.withoutEach(func(down string) {
		s.await("ok", "get --raw /readyz")
		s.must("", `patch configmap counter -p {"data":{"down":%q}}`, down)
		require.Equal(t, down, watched())

		s.must("", "create deployment %s --image none", down)
		old := s.must("", "get deployment %s -o json", down)
		s.must("", "scale deployment %s --replicas 3", down)
		_, err := s.call(s.ctx, old, "replace -f -")
		require.ErrorContains(t, err, "the object has been modified")
		require.Equal(t, "3", s.must("", "get deployment %s -o jsonpath={.spec.replicas}", down))
		s.must("", "delete deployment %s", down)
		require.Empty(t, s.must("", "get deployments -o name"))

		require.Equal(t, roles, s.must("", "get clusterroles -o name --chunk-size 7"))

		require.Equal(t, "event/"+down, s.must(fmt.Sprintf(event, down), "create -f - -o name"))
		s.await("", "get events -o name --field-selector metadata.name="+down) // Its lease expires.
	})
	s.await("ok", "get --raw /readyz")
}

// Package testserver replaces the package of k8s.io/apiserver that starts etcd for a test. It asks the judge
// for a new cluster instead.
package testserver

import (
	"bufio"
	"cmp"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/client/v3/kubernetes"
	"go.etcd.io/etcd/server/v3/embed"
	"go.uber.org/zap"
	storagetesting "k8s.io/apiserver/pkg/storage/testing"
)

// NewTestConfig returns a configuration, of which only WatchProgressNotifyInterval counts.
func NewTestConfig(testing.TB) *embed.Config { return &embed.Config{} }

// RunEtcd returns a client of a cluster that lasts until the end of the test.
func RunEtcd(t testing.TB, c *embed.Config) *kubernetes.Client {
	t.Helper()
	progress := cmp.Or(cmp.Or(c, NewTestConfig(t)).WatchProgressNotifyInterval, 10*time.Minute)
	answer, err := http.Get(os.Getenv("JUDGE_CLUSTERS") + "?progress=" + progress.String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { answer.Body.Close() })
	line, err := bufio.NewReader(answer.Body).ReadString('\n')
	if err != nil || answer.StatusCode != http.StatusOK {
		t.Fatal("no cluster:", line, err)
	}
	client, err := kubernetes.New(clientv3.Config{
		Endpoints: strings.Fields(line), DialTimeout: time.Minute, Logger: zap.NewNop(),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { client.Close() })
	recorder := storagetesting.NewKubernetesRecorder(client.Kubernetes)
	client.KV, client.Kubernetes = storagetesting.NewKVRecorder(client.KV, recorder), recorder
	return client
}

//go:build hunt && linux

package live

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestManifestsUnderKubernetes(t *testing.T) {
	k := startKubernetes(t)
	for file, name := range map[string]string{"broadcast.yaml": "paxon", "store.yaml": "paxon-kv"} {
		k.enter(name)
		require.NoError(t, k.apply(read(t, "../kubernetes/"+file)))
		k.awaitPods(name, 1, 2, 3)
		k.await("3", "get", "poddisruptionbudget", name, "--output=jsonpath={.status.expectedPods}")
		require.False(t, k.rolloutDeletes(name), name)
		first := strings.NewReplacer("NAME", name, "NUMBER", "1")
		require.NoError(t, k.apply(first.Replace(read(t, "../kubernetes/restore.yaml")), "--dry-run=server"))
	}

	// The commands of the manual move the range of pods.
	k.namespace = "paxon"
	manual := read(t, "../../docs/deploy.md")
	k.follow(manual, `scale statefulset paxon --replicas 5`)
	k.awaitPods("paxon", 1, 2, 3, 4, 5)
	k.follow(manual, `patch statefulset paxon .*`)
	k.awaitPods("paxon", 3, 4, 5)
	k.follow(manual, `delete pvc .*`)

	// The test notices broken manifests.
	k.enter("broken")
	good := read(t, "../kubernetes/broadcast.yaml")
	for _, c := range []struct{ old, with, want string }{
		{"allowPrivilegeEscalation: false", "allowPrivilegeEscalation: true", `PodSecurity "restricted`},
		{"minReadySeconds:", "minReadySecond:", "unknown field"},
		{"containerPort: 7101", "containerPort: 71010", "must be between 1 and 65535"},
	} {
		require.ErrorContains(t, k.apply(replaced(t, good, c.old, c.with), "--dry-run=server"), c.want)
	}
	require.NoError(t, k.apply(replaced(t, good, "type: OnDelete", "type: RollingUpdate")))
	k.awaitPods("paxon", 1, 2, 3)
	require.True(t, k.rolloutDeletes("paxon"))
}

// kubernetes is a control plane without nodes. Its pods are never scheduled.
type kubernetes struct {
	t              *testing.T
	dir, namespace string
}

const kubeconfig = `apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: apiserver.crt}}]
users: [{name: test, user: {token: test}}]
contexts: [{name: test, context: {cluster: test, user: test}}]
current-context: test
`

func startKubernetes(t *testing.T) *kubernetes {
	t.Helper()
	needPrograms(t, "etcd", "kube-apiserver", "kube-controller-manager", "kubectl")
	k := &kubernetes{t: t, dir: t.TempDir(), namespace: "default"}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	require.NoError(t, err)
	der, err := x509.MarshalECPrivateKey(key)
	require.NoError(t, err)
	block := &pem.Block{Type: "EC PRIVATE KEY", Bytes: der}
	write(t, k.dir+"/accounts.key", string(pem.EncodeToMemory(block)))
	write(t, k.dir+"/tokens.csv", "test,admin,admin,system:masters\n")
	write(t, k.dir+"/kubeconfig", kubeconfig)

	k.start("etcd --listen-client-urls=http://127.0.0.1:2379 --advertise-client-urls=http://127.0.0.1:2379")
	k.start(`kube-apiserver --etcd-servers=http://127.0.0.1:2379 --cert-dir=. --token-auth-file=tokens.csv
		--bind-address=127.0.0.1 --advertise-address=127.0.0.1 --endpoint-reconciler-type=none
		--service-cluster-ip-range=192.0.2.0/24 --service-account-issuer=test
		--service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key`)
	k.await("ok", "get", "--raw=/readyz")
	k.start(`kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
		--controllers=statefulset,serviceaccount,disruption,pvc-protection`)
	return k
}

// command knows nothing of the user's own clusters.
func (k *kubernetes) command(name string, args ...string) *exec.Cmd {
	c := exec.CommandContext(k.t.Context(), name, args...)
	c.Dir = k.dir
	c.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + k.dir, "KUBECONFIG=" + k.dir + "/kubeconfig"}
	return c
}

// start runs a server until the test ends.
func (k *kubernetes) start(line string) {
	args := strings.Fields(line)
	log, err := os.Create(filepath.Join(k.dir, args[0]+".log"))
	require.NoError(k.t, err)
	defer log.Close()
	c := k.command(args[0], args[1:]...)
	c.Stdout, c.Stderr = log, log
	require.NoError(k.t, c.Start())
	k.t.Cleanup(func() {
		if _ = c.Wait(); k.t.Failed() {
			text := read(k.t, log.Name())
			k.t.Logf("the end of the log of %s:\n%s", args[0], text[max(0, len(text)-2000):])
		}
	})
}

func (k *kubernetes) kubectl(args ...string) *exec.Cmd {
	return k.command("kubectl", append([]string{"--namespace", k.namespace}, args...)...)
}

func (k *kubernetes) run(args ...string) string {
	out, err := output(k.kubectl(args...))
	require.NoError(k.t, err)
	return out
}

// follow runs a command of kubectl from the manual.
func (k *kubernetes) follow(manual, pattern string) {
	line := regexp.MustCompile(`(?m)^    kubectl ` + pattern + `$`).FindString(manual)
	require.NotEmpty(k.t, line, "the manual has no kubectl %s", pattern)
	_, err := output(k.command("sh", "-c", line+" --namespace "+k.namespace))
	require.NoError(k.t, err)
}

func (k *kubernetes) await(want string, args ...string) {
	require.NoError(k.t, await(func() (bool, error) {
		got, err := output(k.kubectl(args...))
		if err == nil && got != want {
			err = fmt.Errorf("kubectl %q gives %q, expected %q", args, got, want)
		}
		return err == nil, err
	}))
}

// enter makes a namespace with the Pod Security Standard "restricted".
func (k *kubernetes) enter(namespace string) {
	const label = "pod-security.kubernetes.io/"
	k.run("create", "namespace", namespace)
	k.run("label", "namespace", namespace, label+"enforce=restricted", label+"warn=restricted")
	k.namespace = namespace
	k.await("serviceaccount/default", "get", "serviceaccount", "--output=name")
}

// apply fails for a warning, too.
func (k *kubernetes) apply(manifest string, flags ...string) error {
	c := k.kubectl(append([]string{"apply", "--validate=strict", "--warnings-as-errors", "--filename=-"},
		flags...)...)
	c.Stdin = strings.NewReader(manifest)
	_, err := output(c)
	return err
}

// awaitPods waits until there are just these pods. Each has its number, its name in DNS and its volume.
func (k *kubernetes) awaitPods(name string, numbers ...int) {
	var want []string
	for _, n := range numbers {
		want = append(want, fmt.Sprintf("%[2]d %[1]s-%[2]d.%[1]s-peers data-%[1]s-%[2]d", name, n))
	}
	k.await(strings.Join(want, "\n"), "get", "pods", "--output=jsonpath="+
		`{range .items[*]}{.metadata.labels.apps\.kubernetes\.io/pod-index} `+
		`{.spec.hostname}.{.spec.subdomain} {.spec.volumes[*].persistentVolumeClaim.claimName}{"\n"}{end}`)
}

// rolloutDeletes reports whether a new revision costs a pod. The controller writes its status last.
func (k *kubernetes) rolloutDeletes(name string) bool {
	pods := func() string { return k.run("get", "pods", "--output=jsonpath={.items[*].metadata.uid}") }
	before := pods()
	generation := k.run("rollout", "restart", "statefulset", name, "--output=jsonpath={.metadata.generation}")
	k.await(generation, "get", "statefulset", name, "--output=jsonpath={.status.observedGeneration}")
	return pods() != before
}

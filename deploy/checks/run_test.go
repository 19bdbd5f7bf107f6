//go:build containers

package checks

import (
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	core "k8s.io/api/core/v1"
)

// patience bounds each wait. Only a failing test reaches it.
const patience = 2 * time.Minute

// platform stands in for Docker Compose or Kubernetes.
type platform interface {
	// host is the name of a process in the network.
	host(id int) string
	// configure gives a container what the files say, with another name of the cluster unless that is empty.
	configure(t *testing.T, c *container, cluster string)
	// restoring does the same for the container that restores a backup.
	restoring(t *testing.T, c *container, cluster string)
	// ready runs the health check or the probes.
	ready(t *testing.T, n *network, c *container) error
}

type compose struct{ kind string }

func (compose) host(id int) string { return fmt.Sprint("p", id) }

func (p compose) configure(t *testing.T, c *container, cluster string) {
	t.Helper()
	s := project(t, p.kind, cluster).Services[p.host(c.id)]
	require.DirExists(t, filepath.Join(c.root, s.Volumes[0].Target))
	c.args, c.environment = s.Command, s.Environment.ToMapping()
}

func (p compose) restoring(t *testing.T, c *container, cluster string) {
	t.Helper()
	p.configure(t, c, cluster)
	c.args = []string{"restore", "-"}
}

func (compose) ready(t *testing.T, _ *network, c *container) error {
	t.Helper()
	_, err := c.exec(t, nil, c.image.health...)
	return err
}

type kubernetes struct {
	*manifest
	secret string // The content of cluster.pem.
}

func (k kubernetes) host(id int) string {
	return fmt.Sprintf("%s-%d.%s", k.set.Name, id, k.set.Spec.ServiceName)
}

func (k kubernetes) configure(t *testing.T, c *container, cluster string) {
	t.Helper()
	require.EqualValues(t, []int32{1, 3}, []int32{k.set.Spec.Ordinals.Start, *k.set.Spec.Replicas})
	k.pod(t, c, k.set.Spec.Template.Spec, cluster)
}

func (k kubernetes) restoring(t *testing.T, c *container, cluster string) {
	t.Helper()
	k.pod(t, c, restorePod(t, k.set.Name, c.id).Spec, cluster)
}

// pod does the work of the kubelet. The volume is like a new file system.
func (k kubernetes) pod(t *testing.T, c *container, pod core.PodSpec, cluster string) {
	t.Helper()
	spec, security := pod.Containers[0], pod.SecurityContext
	c.user = syscall.Credential{Uid: uint32(*security.RunAsUser), Gid: uint32(*security.RunAsGroup)}
	volume := filepath.Join(c.root, spec.VolumeMounts[0].MountPath)
	require.NoError(t, os.MkdirAll(filepath.Join(volume, "lost+found"), 0o700))
	require.NoError(t, os.Chown(volume, 0, int(*security.FSGroup)))
	require.NoError(t, os.Chmod(volume, 0o775|os.ModeSetgid))

	secrets := pod.Volumes[len(pod.Volumes)-1]
	require.Equal(t, []string{k.set.Name, spec.VolumeMounts[1].Name},
		[]string{secrets.Secret.SecretName, secrets.Name})
	for name, content := range map[string]string{"cluster.pem": k.secret, "token": token, "password": token} {
		path := c.put(t, spec.VolumeMounts[1].MountPath+"/"+name, content)
		require.NoError(t, os.Chown(path, 0, int(*security.FSGroup)))
		require.NoError(t, os.Chmod(path, os.FileMode(*secrets.Secret.DefaultMode)))
	}

	require.Equal(t, k.config.Name, spec.EnvFrom[0].ConfigMapRef.Name)
	c.args, c.environment = spec.Args, maps.Clone(k.config.Data)
	if cluster != "" {
		c.environment["PAXON_CLUSTER"] = cluster
	}
	for _, v := range spec.Env {
		if v.ValueFrom != nil {
			require.Equal(t, "metadata.labels['apps.kubernetes.io/pod-index']",
				v.ValueFrom.FieldRef.FieldPath)
			v.Value = fmt.Sprint(c.id)
		}
		for name, value := range c.environment {
			v.Value = strings.ReplaceAll(v.Value, "$("+name+")", value)
		}
		c.environment[v.Name] = v.Value
	}
}

func (k kubernetes) ready(t *testing.T, n *network, c *container) error {
	t.Helper()
	spec := k.set.Spec.Template.Spec.Containers[0]
	for _, probe := range []*core.Probe{spec.StartupProbe, spec.LivenessProbe, spec.ReadinessProbe} {
		port := ports(spec)[probe.HTTPGet.Port.StrVal]
		if _, err := n.get(t, c.id, port, probe.HTTPGet.Path, ""); err != nil {
			return err
		}
	}
	return nil
}

// dial connects to a container from the bridge.
func (n *network) dial(ctx context.Context, network, address string) (conn net.Conn, err error) {
	err = n.do(func() error {
		conn, err = (&net.Dialer{}).DialContext(ctx, network, address)
		return err
	})
	return conn, err
}

// get returns the body of an answer with status 200. The token may be empty.
func (n *network) get(t *testing.T, id int, port int32, path, token string) (string, error) {
	t.Helper()
	transport := &http.Transport{DialContext: n.dial, DisableKeepAlives: true}
	client := http.Client{Transport: transport, Timeout: patience}
	url := fmt.Sprintf("http://%s:%d%s", address(id), port, path)
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, http.NoBody)
	require.NoError(t, err)
	if token != "" {
		request.Header.Set("Authorization", "Bearer "+token)
	}
	response, err := client.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s of container %d: %s: %s", path, id, response.Status, body)
	}
	return string(body), err
}

// cluster is the containers of one file.
type cluster struct {
	*network
	platform
	store      bool
	containers map[int]*container
}

func (c *cluster) start(t *testing.T, name string, ids ...int) {
	t.Helper()
	for _, id := range ids {
		c.configure(t, c.container(t, id), name)
		c.container(t, id).start(t)
	}
}

// up starts processes together, and waits until all are ready.
func (c *cluster) up(t *testing.T, name string, ids ...int) {
	t.Helper()
	c.start(t, name, ids...)
	c.await(t, ids...)
}

// found waits until process 1 asks for "paxon init", and runs that command line there.
func (c *cluster) found(t *testing.T, line []string) {
	t.Helper()
	c.expect(t, `run "paxon init"`, func() (string, error) {
		_, err := c.container(t, 1).exec(t, nil, "paxon", "status", "--ready")
		return fmt.Sprint(err), nil
	})
	require.Contains(t, c.paxon(t, 1, line[1:]...), "the cluster is founded, and ready")
}

// initOfAPod returns what docs/deploy.md runs in the first pod of a new cluster.
func (c *cluster) initOfAPod(t *testing.T) []string {
	t.Helper()
	pod := "paxon-1"
	if c.store {
		pod = "paxon-kv-1"
	}
	words := typed(t, "deploy.md", "kubectl exec "+pod+" -- paxon init")
	return words[slices.Index(words, "--")+1:]
}

func (c *cluster) await(t *testing.T, ids ...int) {
	t.Helper()
	for _, id := range ids {
		c.eventually(t, func() error { return c.ready(t, c.network, c.container(t, id)) })
	}
}

func (*cluster) eventually(t *testing.T, try func() error) {
	t.Helper()
	require.EventuallyWithT(t, func(t *assert.CollectT) { require.NoError(t, try()) },
		patience, 50*time.Millisecond)
}

func (c *cluster) container(t *testing.T, id int) *container {
	t.Helper()
	if c.containers[id] == nil {
		c.containers[id] = c.newContainer(t, id)
	}
	return c.containers[id]
}

// paxon runs a command in a container, as "docker compose exec" and "kubectl exec" do.
func (c *cluster) paxon(t *testing.T, id int, args ...string) string {
	t.Helper()
	out, err := c.container(t, id).exec(t, nil, append([]string{"paxon"}, args...)...)
	require.NoError(t, err)
	return out
}

// redis returns all answers to a command.
func (c *cluster) redis(t *testing.T, id int, command string) (string, error) {
	t.Helper()
	conn, err := c.dial(t.Context(), "tcp", address(id)+":6379")
	if err != nil {
		return "", err
	}
	defer conn.Close()
	if _, err := io.WriteString(conn, command+"\r\nQUIT\r\n"); err != nil {
		return "", err
	}
	answers, err := io.ReadAll(conn)
	return string(answers), err
}

func (c *cluster) write(t *testing.T, id int, text string) {
	t.Helper()
	if !c.store {
		c.paxon(t, id, "send", text)
		return
	}
	set := fmt.Sprintf("AUTH %s\r\nSET key %q", token, text)
	c.expect(t, "+OK\r\n+OK\r\n+OK", func() (string, error) { return c.redis(t, id, set) })
}

// read waits until a process gives the text to a client outside of its container.
func (c *cluster) read(t *testing.T, id int, text string) {
	t.Helper()
	if c.store {
		c.expect(t, text, func() (string, error) { return c.redis(t, id, "AUTH "+token+"\r\nGET key") })
		return
	}
	c.expect(t, base64.StdEncoding.EncodeToString([]byte(text)), func() (string, error) {
		return c.get(t, id, 7201, "/v1/deliveries?follow=false", token)
	})
}

func (c *cluster) refusesStrangers(t *testing.T) {
	t.Helper()
	if !c.store {
		_, err := c.get(t, 1, 7201, "/v1/deliveries?follow=false", "")
		require.ErrorContains(t, err, "401")
		return
	}
	answer, err := c.redis(t, 1, "GET key")
	require.NoError(t, err)
	require.Contains(t, answer, "NOAUTH")
}

func (c *cluster) expect(t *testing.T, want string, ask func() (string, error)) {
	t.Helper()
	c.eventually(t, func() error {
		answer, err := ask()
		if err == nil && !strings.Contains(answer, want) {
			err = fmt.Errorf("%q: expected %q in it", answer, want)
		}
		return err
	})
}

func TestClusters(t *testing.T) {
	i := buildImage(t)
	notices := read(t, i.unpack(t)+"/usr/share/doc/paxon/NOTICES.txt")
	require.Contains(t, notices, "\ngithub.com/cockroachdb/pebble/")
	t.Run("manual", func(t *testing.T) {
		t.Parallel()
		followTheManual(t, i)
	})
	secret := newNetwork(t, i, address).newContainer(t, 1).newSecret(t)
	for _, kind := range []string{"broadcast", "store"} {
		platforms := map[string]platform{
			"compose": compose{kind}, "kubernetes": kubernetes{load(t, kind), secret},
		}
		for name, p := range platforms {
			t.Run(name+"/"+kind, func(t *testing.T) {
				t.Parallel()
				life(t, func() *cluster {
					return &cluster{newNetwork(t, i, p.host), p, kind == "store", map[int]*container{}}
				})
			})
		}
	}
}

// life follows docs/deploy.md: start, restart, backup, restore as a new cluster, and a change of members.
func life(t *testing.T, newCluster func() *cluster) {
	t.Helper()
	old := newCluster()
	old.configure(t, old.container(t, 1), "")
	require.Error(t, old.ready(t, old.network, old.container(t, 1)))
	old.start(t, "", 1, 2, 3)
	if _, waits := old.platform.(kubernetes); waits {
		old.found(t, old.initOfAPod(t))
	}
	old.await(t, 1, 2, 3)
	old.write(t, 1, "before the backup")
	old.container(t, 3).stop(t)
	old.up(t, "", 3)
	old.read(t, 3, "before the backup")
	old.refusesStrangers(t)
	to, members := "http://127.0.0.1:7201", []string{"members"}
	if old.store {
		to, members = "redis://127.0.0.1:6379", []string{"kv", "members"}
	}
	file := old.paxon(t, 2, "backup", "--to", to, "-")
	described, err := old.container(t, 2).exec(t, strings.NewReader(file), "paxon", "backup", "--verify", "-")
	require.NoError(t, err)
	name := regexp.MustCompile(`\w+-restored-\w+`).FindString(described)

	c := newCluster()
	for id := 1; id <= 3; id++ {
		old.container(t, id).stop(t)
		restoring := c.container(t, id)
		c.restoring(t, restoring, name)
		_, err := restoring.exec(t, strings.NewReader(file), restoring.line()...)
		require.NoError(t, err)
	}
	c.up(t, name, 1, 2, 3)
	c.read(t, 3, "before the backup")

	c.configure(t, c.container(t, 4), name)
	c.container(t, 4).start(t)
	c.paxon(t, 1, append(members, "add", "4="+c.host(4)+":7101")...)
	c.await(t, 4)
	c.paxon(t, 3, append(members, "remove", "1")...)
	if !c.store { // It ends by itself, with status 0.
		require.NoError(t, c.container(t, 1).process.Wait())
	}
	c.write(t, 4, "at the new process")
	c.read(t, 2, "at the new process")
}

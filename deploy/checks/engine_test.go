//go:build containers

package checks

import (
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/moby/buildkit/frontend/dockerfile/instructions"
	"github.com/stretchr/testify/require"
)

// image is the result of the Dockerfile.
type image struct {
	copies      []*instructions.CopyCommand // From the build stage.
	built       func(path string) string    // Where a file of the build stage is.
	user        syscall.Credential
	environment map[string]string
	entrypoint  []string
	health      []string
}

// buildImage runs the steps of the build stage on a copy of the repository, with the Go of this machine.
func buildImage(t *testing.T) *image {
	t.Helper()
	build, final := dockerfile(t)
	work, workdir := t.TempDir(), ""
	sh := func(dir, line string) {
		c := exec.CommandContext(t.Context(), "sh", "-ec", line)
		c.Dir, c.Env = dir, append(os.Environ(), "TARGETOS=linux", "TARGETARCH="+runtime.GOARCH)
		out, err := c.CombinedOutput()
		require.NoError(t, err, "%s\n%s", line, out)
	}
	for _, step := range build.Commands {
		switch s := step.(type) {
		case *instructions.WorkdirCommand:
			workdir = s.Path
		case *instructions.CopyCommand:
			require.Equal(t, "./", strings.TrimSuffix(s.DestPath, "/")+"/")
			sh("../..", fmt.Sprintf("git ls-files -z --cached --others --exclude-standard %s | "+
				"xargs -0 cp --parents -t %q", strings.Join(s.SourcePaths, " "), work))
		case *instructions.RunCommand:
			sh(work, s.CmdLine[0])
		default:
			require.IsType(t, &instructions.ArgCommand{}, step)
		}
	}
	i := &image{environment: map[string]string{}, built: func(path string) string {
		return strings.Replace(path, workdir, work, 1)
	}}
	for _, step := range final.Commands {
		switch s := step.(type) {
		case *instructions.CopyCommand:
			i.copies = append(i.copies, s)
		case *instructions.UserCommand:
			i.user = owner(t, s.User)
		case *instructions.EnvCommand:
			for _, pair := range s.Env {
				i.environment[pair.Key] = pair.Value
			}
		case *instructions.EntrypointCommand:
			i.entrypoint = s.CmdLine
		case *instructions.HealthCheckCommand:
			require.Equal(t, "CMD", s.Health.Test[0], "the image has no shell")
			i.health = s.Health.Test[1:]
		}
	}
	require.NotZero(t, i.user.Uid)
	return i
}

func owner(t *testing.T, text string) (c syscall.Credential) {
	t.Helper()
	_, err := fmt.Sscanf(text, "%d:%d", &c.Uid, &c.Gid)
	require.NoError(t, err)
	return c
}

// unpack makes a root directory with the files of the image.
func (i *image) unpack(t *testing.T) (root string) {
	t.Helper()
	root = t.TempDir()
	require.NoError(t, os.Chmod(root, 0o755))
	for _, c := range i.copies {
		from, to := i.built(c.SourcePaths[0]), filepath.Join(root, c.DestPath)
		require.NoError(t, os.MkdirAll(filepath.Dir(to), 0o755))
		if c.Chown == "" {
			require.NoError(t, os.Link(from, to))
			continue
		}
		require.NoError(t, os.CopyFS(to, os.DirFS(from)))
		o := owner(t, c.Chown)
		require.NoError(t, os.Chown(to, int(o.Uid), int(o.Gid)))
	}
	return root
}

// namespace is a thread in a network namespace of its own. Its sockets and child processes belong to that.
type namespace struct {
	calls  chan func()
	thread int
}

func newNamespace(t *testing.T) *namespace {
	t.Helper()
	n := &namespace{calls: make(chan func())}
	go func() {
		runtime.LockOSThread() // The thread ends with the goroutine.
		for call := range n.calls {
			call()
		}
	}()
	t.Cleanup(func() { close(n.calls) })
	require.NoError(t, n.do(func() error {
		n.thread = syscall.Gettid()
		return syscall.Unshare(syscall.CLONE_NEWNET)
	}), "this test needs root")
	n.ip(t, "link set lo up")
	return n
}

func (n *namespace) do(call func() error) error {
	done := make(chan error)
	n.calls <- func() { done <- call() }
	return <-done
}

// ip runs commands of iproute2, one in each line.
func (n *namespace) ip(t *testing.T, format string, args ...any) {
	t.Helper()
	var out bytes.Buffer
	c := exec.CommandContext(t.Context(), "ip", "-batch", "-")
	c.Stdin, c.Stderr = strings.NewReader(fmt.Sprintf(format+"\n", args...)), &out
	require.NoError(t, n.do(c.Run), "%s", &out)
}

// network is a bridge between containers. It has no way to this machine or beyond.
type network struct {
	*namespace
	image *image
	hosts string // The content of /etc/hosts, in place of DNS.
}

// newNetwork gives the containers 1 to 9 their names.
func newNetwork(t *testing.T, i *image, name func(id int) string) *network {
	t.Helper()
	n := &network{namespace: newNamespace(t), image: i}
	n.ip(t, "link add hub type bridge\naddress add 10.0.0.254/24 dev hub\nlink set hub up")
	for id := 1; id <= 9; id++ {
		n.hosts += address(id) + " " + name(id) + "\n"
	}
	return n
}

// address is that of a machine in the manual.
func address(id int) string { return fmt.Sprintf("10.0.0.%d", id) }

// container is a root directory and an address. Its user can write only to the volume.
type container struct {
	*namespace
	id          int
	image       *image
	root        string
	user        syscall.Credential
	environment map[string]string
	args        []string
	process     *exec.Cmd // Nil while none runs.
}

func (n *network) newContainer(t *testing.T, id int) *container {
	t.Helper()
	c := &container{
		namespace: newNamespace(t), id: id, image: n.image, root: n.image.unpack(t), user: n.image.user,
	}
	require.NoError(t, os.Mkdir(filepath.Join(c.root, "etc"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(c.root, "etc", "hosts"), []byte(n.hosts), 0o644))
	n.ip(t, "link add veth%d type veth peer name eth0 netns %d\nlink set veth%[1]d master hub up",
		id, c.thread)
	c.ip(t, "address add %s/24 dev eth0\nlink set eth0 up", address(id))
	t.Cleanup(func() {
		if c.process != nil {
			_ = c.process.Wait() // The end of the test's context has killed it.
		}
	})
	return c
}

// command returns a command line of the image, in the container.
func (c *container) command(t *testing.T, line []string) *exec.Cmd {
	t.Helper()
	environment := maps.Clone(c.image.environment)
	maps.Copy(environment, c.environment)
	cmd := exec.CommandContext(t.Context(), environment["PATH"]+"/"+line[0], line[1:]...)
	for name, value := range environment {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	cmd.Dir = "/"
	cmd.SysProcAttr = &syscall.SysProcAttr{Chroot: c.root, Credential: &c.user, Pdeathsig: syscall.SIGKILL}
	return cmd
}

// exec runs a command line to its end, and returns its standard output.
func (c *container) exec(t *testing.T, in io.Reader, line ...string) (string, error) {
	t.Helper()
	var out, notes bytes.Buffer
	cmd := c.command(t, line)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = in, &out, &notes
	err := c.do(cmd.Start)
	if err == nil {
		err = cmd.Wait() // The namespace's thread must stay free, because a command may wait for another one.
	}
	if err != nil {
		return "", fmt.Errorf("%q in container %d: %w: %s%s", line, c.id, err, &out, &notes)
	}
	return out.String(), nil
}

// put writes a file of the container, and returns its path on this machine.
func (c *container) put(t *testing.T, path, content string) string {
	t.Helper()
	path = filepath.Join(c.root, path)
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

// newSecret returns what "paxon secret" writes.
func (c *container) newSecret(t *testing.T) string {
	t.Helper()
	const path = "/var/lib/paxon/cluster.pem"
	_, err := c.exec(t, nil, "paxon", "secret", path)
	require.NoError(t, err)
	defer func() { _ = os.Remove(c.root + path) }()
	return read(t, c.root+path)
}

// line is the entry point with the arguments.
func (c *container) line() []string { return slices.Concat(c.image.entrypoint, c.args) }

func (c *container) start(t *testing.T) {
	t.Helper()
	c.process = c.command(t, c.line())
	c.process.Stderr = t.Output()
	require.NoError(t, c.do(c.process.Start))
}

// stop sends SIGTERM, and expects exit status 0.
func (c *container) stop(t *testing.T) {
	t.Helper()
	require.NoError(t, c.process.Process.Signal(syscall.SIGTERM))
	require.NoError(t, c.process.Wait())
	c.process = nil
}

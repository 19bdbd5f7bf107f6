//go:build hunt && linux

// These tests run Paxon on real file systems under power cuts, on NFS, under a real systemd, and against a
// real API server of Kubernetes. They need root. internal/harness/README.md lists their other needs.
//
// The tests run as PID 1 of namespaces of their own for processes, mounts and the network. So their programs,
// mounts and loop devices end with them, and no port of the machine is used.
package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

const (
	roleVariable = "PAXON_LIVE_ROLE" // What this program is started as.
	workVariable = "PAXON_LIVE_WORK" // The temporary folder. Its name is also that of the cgroup.

	// notRun begins the message of a test that the machine cannot run. The hunt looks for it.
	notRun = "not run: it needs "
	// patience bounds each wait. Only a failing test reaches it.
	patience = 2 * time.Minute
)

func TestMain(m *testing.M) {
	runtime.LockOSThread() // Some settings of a role belong to the thread that calls exec.
	var err error
	switch os.Getenv(roleVariable) {
	case "":
		err = supervise()
	case "tests":
		if err = isolate(); err == nil {
			os.Exit(m.Run())
		}
	case "guest":
		os.Exit(m.Run())
	case "machine":
		err = bootMachine(os.Args[1], os.Args[2])
	case "systemd":
		err = bootSystemd(os.Args[1])
	}
	if err != nil {
		fmt.Println(err)
		os.Exit(1)
	}
}

// supervise builds paxon, runs the tests in their namespaces, and removes what outlives those.
func supervise() (err error) {
	const spaces = unix.CLONE_NEWPID | unix.CLONE_NEWNET | unix.CLONE_NEWIPC | unix.CLONE_NEWUTS
	apart := &syscall.SysProcAttr{Cloneflags: spaces, Unshareflags: unix.CLONE_NEWNS, Pdeathsig: unix.SIGKILL}
	ctx, stop := signal.NotifyContext(context.Background(),
		unix.SIGINT, unix.SIGTERM, unix.SIGHUP, unix.SIGQUIT)
	defer stop()
	probe := exec.CommandContext(ctx, "true")
	probe.SysProcAttr = apart
	if err := probe.Run(); err != nil {
		return fmt.Errorf(notRun+"root, with the right to make namespaces: %w", err)
	}
	unix.Umask(0o022) // The units run as another user.
	dir, err := os.MkdirTemp("", "paxon-live-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, removeCgroup(cgroupOf(dir)), os.RemoveAll(dir)) }()
	build := exec.CommandContext(ctx, "go", "build", "-o", dir, "../../cmd/paxon")
	if out, err := build.CombinedOutput(); err != nil {
		return fmt.Errorf("go build: %w\n%s", err, out)
	}
	tests := inRole(ctx, "tests", os.Args[1:]...)
	tests.Env = append(tests.Env, workVariable+"="+dir, "TMPDIR="+dir)
	tests.Stdout, tests.Stderr, tests.SysProcAttr = os.Stdout, os.Stderr, apart
	return tests.Run()
}

// isolate makes the new namespaces usable.
func isolate() error {
	if err := unix.Mount("proc", "/proc", "proc", 0, ""); err != nil {
		return fmt.Errorf(notRun+"the right to mount /proc: %w", err)
	}
	socket, err := unix.Socket(unix.AF_INET, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		return err
	}
	loopback, _ := unix.NewIfreq("lo") // The name is short enough.
	loopback.SetUint16(unix.IFF_UP)
	return errors.Join(unix.IoctlIfreq(socket, unix.SIOCSIFFLAGS, loopback), unix.Close(socket))
}

// inRole is this program in another role.
func inRole(ctx context.Context, role string, args ...string) *exec.Cmd {
	c := exec.CommandContext(ctx, "/proc/self/exe", args...)
	c.Env = append(os.Environ(), roleVariable+"="+role)
	return c
}

// paxon is the program of this clone.
func paxon() string { return filepath.Join(os.Getenv(workVariable), "paxon") }

// cgroupOf names a cgroup below that of this process. It is empty without cgroup2.
func cgroupOf(work string) string {
	all, _ := os.ReadFile("/proc/self/cgroup")
	_, own, found := strings.Cut("\n"+string(all), "\n0::")
	for _, root := range []string{"/sys/fs/cgroup", "/sys/fs/cgroup/unified"} {
		var system unix.Statfs_t
		if found && unix.Statfs(root, &system) == nil && system.Type == unix.CGROUP2_SUPER_MAGIC {
			return filepath.Join(root, strings.TrimSpace(own), filepath.Base(work))
		}
	}
	return ""
}

// removeCgroup removes a cgroup and those below it, if it exists.
func removeCgroup(group string) error {
	var groups []string
	_ = filepath.WalkDir(group, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			groups = append(groups, name)
		}
		return err
	})
	for _, name := range slices.Backward(groups) {
		err := await(func() (bool, error) {
			err := unix.Rmdir(name)
			return !errors.Is(err, unix.EBUSY), err // Its last process is still ending.
		})
		if err != nil {
			return fmt.Errorf("remove the cgroup %s: %w", name, err)
		}
	}
	return nil
}

// need ends a test, as failed, if the attempt to get something has failed.
func need(t *testing.T, what string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf(notRun+"%s: %v", what, err)
	}
}

func needPrograms(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		_, err := exec.LookPath(name)
		need(t, strings.Join(names, ", "), err)
	}
}

// await calls try until its result is final, and returns that.
func await(try func() (final bool, err error)) error {
	end, tick := time.After(patience), time.Tick(20*time.Millisecond)
	for {
		final, err := try()
		if final {
			return err
		}
		select {
		case <-tick:
		case <-end:
			return errors.Join(fmt.Errorf("no result after %v", patience), err)
		}
	}
}

// output runs a command to its end. The error has all that it has printed.
func output(c *exec.Cmd) (string, error) {
	var problems strings.Builder
	c.Stderr = &problems
	out, err := c.Output()
	if err != nil {
		err = fmt.Errorf("%s: %w: %s%s", c, err, out, &problems)
	}
	return strings.TrimSpace(string(out)), err
}

// call returns the body of an answer with status 200.
func call(ctx context.Context, method, url, body string) (string, error) {
	request, err := http.NewRequestWithContext(ctx, method, url, strings.NewReader(body))
	if err != nil {
		return "", err
	}
	request.Close = true // The next request may go to another process.
	response, err := (&http.Client{Timeout: patience}).Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	answer, err := io.ReadAll(response.Body)
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %s: %s", method, url, response.Status, answer)
	}
	return string(answer), err
}

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

func write(t *testing.T, path, text string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
}

// replaced is a text with one change, which must be possible.
func replaced(t *testing.T, text, old, with string) string {
	t.Helper()
	require.Contains(t, text, old)
	return strings.Replace(text, old, with, 1)
}

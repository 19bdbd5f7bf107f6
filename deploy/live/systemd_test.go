//go:build hunt && linux

package live

import (
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"
)

const systemdProgram = "/usr/lib/systemd/systemd"

func TestUnitsUnderSystemd(t *testing.T) {
	s := startSystemd(t)
	node := unit{s, "paxon", "node.yaml", api}
	store := unit{s, "paxon-kv", "kv.yaml", "http://127.0.0.1:7211"}
	require.NoError(t, node.life(""))
	require.NoError(t, store.life(""))

	// The test notices broken units.
	for line, step := range map[string]string{
		"StateDirectory=":           "start: ",
		"User=root":                 "sandbox: ",
		"LimitCORE=0":               "sandbox: ",
		"Restart=no":                "crash: ",
		"KillSignal=SIGKILL":        "stop: ",
		"RestartPreventExitStatus=": "mistake: ",
	} {
		require.ErrorContains(t, node.life(line+"\nRestartSec=1"), step, line)
	}
}

// systemd is PID 1 of namespaces of its own, with the network of the tests.
type systemd struct {
	t    *testing.T
	pid  int
	root string
}

func startSystemd(t *testing.T) *systemd {
	t.Helper()
	needPrograms(t, systemdProgram, "systemctl", "nsenter")
	group := cgroupOf(os.Getenv(workVariable))
	need(t, "a writable cgroup2", os.Mkdir(group, 0o755))
	handle, err := os.Open(group)
	require.NoError(t, err)
	defer handle.Close()

	s := &systemd{t: t, root: t.TempDir()}
	require.NoError(t, os.Chmod(s.root, 0o755))
	for name, text := range map[string]string{
		"etc/passwd":                            "root:x:0:0::/:/bin/sh\npaxon:x:900:900::/:/bin/false\n",
		"etc/group":                             "root:x:0:\npaxon:x:900:\n",
		"etc/os-release":                        "ID=test\n",
		"etc/systemd/system/sysinit.target":     "[Unit]\n",
		"etc/systemd/system/basic.target":       "[Unit]\n",
		"etc/systemd/system/service.d/log.conf": "[Service]\nStandardOutput=append:/log\n",
		"log":                                   "",
	} {
		write(t, filepath.Join(s.root, name), text)
	}
	require.NoError(t, os.CopyFS(s.root+"/etc/systemd/system", os.DirFS("../systemd")))

	require.NoError(t, os.MkdirAll(s.root+"/added/bin", 0o755))
	require.NoError(t, os.Link(paxon(), s.root+"/added/bin/paxon"))

	var problems strings.Builder
	c := inRole(t.Context(), "systemd", s.root)
	c.Stdout, c.Stderr = &problems, &problems
	c.SysProcAttr = &syscall.SysProcAttr{
		Cloneflags: unix.CLONE_NEWPID, Unshareflags: unix.CLONE_NEWNS | unix.CLONE_NEWCGROUP,
		UseCgroupFD: true, CgroupFD: int(handle.Fd()),
	}
	need(t, "a process in a cgroup of its own", c.Start())
	s.pid = c.Process.Pid
	ended := make(chan struct{})
	go func() {
		_ = c.Wait() // The end of the test's context kills it.
		close(ended)
	}()
	t.Cleanup(func() {
		if <-ended; t.Failed() {
			t.Log(&problems, read(t, s.root+"/log"))
		}
		require.NoError(t, removeCgroup(group))
	})
	require.NoError(t, await(func() (bool, error) {
		select {
		case <-ended:
			return true, errors.New("systemd has ended")
		default:
		}
		// At first the namespace has the machine's root, where systemctl would find the machine's systemd.
		if name, err := os.ReadFile(fmt.Sprintf("/proc/%d/comm", s.pid)); string(name) != "systemd\n" {
			return false, err
		}
		_, err := s.control("is-active", "basic.target")
		return err == nil, err
	}))
	return s
}

// control runs systemctl.
func (s *systemd) control(args ...string) (string, error) {
	enter := []string{"--target", fmt.Sprint(s.pid), "--mount", "--pid", "systemctl"}
	c := exec.CommandContext(s.t.Context(), "nsenter", append(enter, args...)...)
	c.Env = []string{"PATH=/usr/bin"}
	return output(c)
}

// bootSystemd is a role. It completes a root directory, and becomes systemd there. Of the machine's files
// that root has only /usr. It and the kernel's settings are read-only.
func bootSystemd(root string) error {
	var errs []error
	try := func(err error) { errs = append(errs, err) }
	mount := func(from, to, kind string, flags uintptr, options string) {
		if _, err := os.Stat(to); err != nil {
			try(os.MkdirAll(to, 0o755))
		}
		if err := unix.Mount(from, to, kind, flags, options); err != nil {
			try(fmt.Errorf(notRun+"the right to mount %s at /%s: %w", from, to, err))
		}
	}
	unix.Umask(0)
	mount(root, root, "", unix.MS_BIND, "")
	if err := errors.Join(append(errs, os.Chdir(root))...); err != nil {
		return err
	}
	for _, dir := range []string{"var/lib", "var/tmp", "tmp", "home", "root"} {
		try(os.MkdirAll(dir, 0o755))
	}
	for _, dir := range []string{"bin", "sbin", "lib", "lib64"} {
		try(os.Symlink("usr/"+dir, dir))
	}
	mount("overlay", "usr", "overlay", unix.MS_RDONLY, "lowerdir=added:/usr")
	mount("tmpfs", "run", "tmpfs", 0, "mode=755")
	mount("proc", "proc", "proc", 0, "")
	mount("proc/sys", "proc/sys", "", unix.MS_BIND, "")
	mount("proc/sys", "proc/sys", "", unix.MS_BIND|unix.MS_REMOUNT|unix.MS_RDONLY, "")
	mount("sysfs", "sys", "sysfs", unix.MS_RDONLY, "")
	mount("cgroup2", "sys/fs/cgroup", "cgroup2", 0, "")
	mount("tmpfs", "dev", "tmpfs", 0, "mode=755")
	mount("devpts", "dev/pts", "devpts", 0, "newinstance,ptmxmode=666")
	try(os.Symlink("pts/ptmx", "dev/ptmx"))
	for name, minor := range map[string]uint32{"null": 3, "zero": 5, "full": 7, "random": 8, "urandom": 9} {
		try(unix.Mknod("dev/"+name, unix.S_IFCHR|0o666, int(unix.Mkdev(1, minor))))
	}
	try(os.Symlink("/log", "dev/console"))
	dropped := []uintptr{unix.CAP_SYS_BOOT, unix.CAP_SYS_TIME, unix.CAP_SYS_MODULE, unix.CAP_SYS_RAWIO}
	for _, right := range dropped {
		try(unix.Prctl(unix.PR_CAPBSET_DROP, right, 0, 0, 0))
	}
	if err := errors.Join(errs...); err != nil {
		return err
	}
	if err := unix.PivotRoot(".", "."); err != nil {
		return fmt.Errorf(notRun+"pivot_root: %w", err)
	}
	if err := unix.Unmount(".", unix.MNT_DETACH); err != nil {
		return err
	}
	return unix.Exec(systemdProgram, []string{systemdProgram, "--unit=basic.target", "--log-target=console"},
		[]string{
			"container=test", "SYSTEMD_UNIT_PATH=/etc/systemd/system",
			"SYSTEMD_GENERATOR_PATH=/none", "SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/none",
		})
}

// unit is one of deploy/systemd, with its file of deploy/etc.
type unit struct {
	*systemd
	name, file, http string
}

// life follows docs/deploy.md, with further lines in the section Service. The error begins with the step.
func (u unit) life(lines string) error {
	write(u.t, u.root+"/etc/systemd/system/"+u.name+".service.d/test.conf", "[Service]\n"+lines+"\n")
	u.configure("")
	_, err := u.control("daemon-reload")
	require.NoError(u.t, err)
	defer func() {
		_, err := u.control("stop", u.name)
		require.NoError(u.t, errors.Join(err, os.RemoveAll(u.root+"/var/lib/"+u.name)))
		_, _ = u.control("reset-failed", u.name) // It fails if systemd has forgotten the unit.
	}()
	for _, step := range []struct {
		name string
		do   func() error
	}{
		{"start", u.start},
		{"sandbox", u.sandbox},
		{"reload", u.reload},
		{"crash", u.crash},
		{"stop", u.stop},
		{"mistake", u.mistake},
	} {
		if err := step.do(); err != nil {
			return fmt.Errorf("%s: %s: %w", u.name, step.name, err)
		}
	}
	return nil
}

// configure installs the file with one more line. The store gets its port for HTTP.
func (u unit) configure(line string) {
	text := strings.Replace(read(u.t, "../etc/"+u.file), "\n#metrics:", "\nmetrics:", 1)
	write(u.t, u.root+"/etc/paxon/"+u.file, text+line+"\n")
}

func (u unit) property(name string) string {
	value, err := u.control("show", "--value", "--property", name, u.name)
	require.NoError(u.t, err)
	return value
}

func (u unit) expect(name, want string) error {
	if got := u.property(name); got != want {
		return fmt.Errorf("%s is %s, expected %s", name, got, want)
	}
	return nil
}

// leave waits until the unit has none of these states.
func (u unit) leave(states ...string) error {
	return await(func() (bool, error) { return !slices.Contains(states, u.property("SubState")), nil })
}

// ready waits until the process serves, or has ended.
func (u unit) ready() error {
	return await(func() (bool, error) {
		if err := u.expect("SubState", "running"); err != nil {
			return true, err
		}
		_, err := call(u.t.Context(), "GET", u.http+"/readyz", "")
		return err == nil, err
	})
}

// found runs "paxon init", which waits some seconds for the port of the process.
func (u unit) found() error {
	to := api
	if u.name == "paxon-kv" {
		to = "redis://127.0.0.1:6379"
	}
	_, err := output(exec.CommandContext(u.t.Context(), paxon(), "init", "--to", to))
	return err
}

func (u unit) start() error {
	if _, err := u.control("start", u.name); err != nil {
		return err
	}
	if err := u.found(); err != nil {
		return err
	}
	if err := u.ready(); err != nil {
		return err
	}
	if u.name == "paxon-kv" {
		return contains("+OK\r\n+OK")(redis("SET key kept"))
	}
	_, err := call(u.t.Context(), "POST", api+"/v1/broadcast", "kept")
	return err
}

// sandbox asks the kernel about the process.
func (u unit) sandbox() error {
	process := fmt.Sprintf("/proc/%d/root/proc/%s/", u.pid, u.property("MainPID"))
	for file, want := range map[string]string{
		"status":          `(?s)Uid:\t900\t.*CapBnd:\t0+\n.*NoNewPrivs:\t1\nSeccomp:\t2`,
		"limits":          `Max core file size +1 `,
		"coredump_filter": `^0+\n`,
	} {
		if text := read(u.t, process+file); !regexp.MustCompile(want).MatchString(text) {
			return fmt.Errorf("expected %s in %s:\n%s", want, file, text)
		}
	}
	return nil
}

func (u unit) reload() error {
	u.configure("log: debug")
	if _, err := u.control("reload", u.name); err != nil {
		return err
	}
	return await(func() (bool, error) {
		err := contains("debug")(call(u.t.Context(), "GET", u.http+"/v1/log", ""))
		return err == nil, err
	})
}

// crash expects a restart, and the data of the first start. SIGQUIT stands for each panic.
func (u unit) crash() error {
	crashed := u.property("MainPID")
	if _, err := u.control("kill", "--signal=QUIT", u.name); err != nil {
		return err
	}
	err := await(func() (bool, error) {
		if u.property("SubState") == "failed" {
			return true, errors.New("the unit stays down")
		}
		return !slices.Contains([]string{"0", crashed}, u.property("MainPID")), nil
	})
	if err := errors.Join(err, u.leave("start"), u.ready()); err != nil {
		return err
	}
	return await(func() (bool, error) { // A process is ready before it has delivered everything again.
		var err error
		if u.name == "paxon-kv" {
			err = contains("kept")(redis("GET key"))
		} else {
			want := base64.StdEncoding.EncodeToString([]byte("kept"))
			err = contains(want)(call(u.t.Context(), "GET", api+"/v1/deliveries?follow=false", ""))
		}
		return err == nil, err
	})
}

func (u unit) stop() error {
	_, err := u.control("stop", u.name)
	return errors.Join(err, u.expect("Result", "success"))
}

// mistake expects that a wrong file leaves the unit down.
func (u unit) mistake() error {
	u.configure("nonsense: 1")
	_, _ = u.control("start", u.name) // It fails if the process is quick enough.
	err := await(func() (bool, error) {
		if err := u.expect("NRestarts", "0"); err != nil {
			return true, err
		}
		return u.property("SubState") == "failed", nil
	})
	return errors.Join(err, u.expect("ExecMainStatus", "2"))
}

// contains returns a check of an answer.
func contains(want string) func(answer string, err error) error {
	return func(answer string, err error) error {
		if err == nil && !strings.Contains(answer, want) {
			return fmt.Errorf("%q: expected %q in it", answer, want)
		}
		return err
	}
}

// redis returns all answers to a command.
func redis(command string) (string, error) {
	conn, err := net.Dial("tcp", "127.0.0.1:6379")
	if err != nil {
		return "", err
	}
	defer conn.Close()
	_, err = io.WriteString(conn, command+"\r\nQUIT\r\n")
	if err = errors.Join(err, conn.SetDeadline(time.Now().Add(patience))); err != nil {
		return "", err
	}
	answers, err := io.ReadAll(conn)
	return string(answers), err
}

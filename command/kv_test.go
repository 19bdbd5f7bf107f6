package command

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	redigo "github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/node/secure/securetest"
)

// kvProcesses are real processes that keep values, each with its configuration.
type kvProcesses struct {
	t            *testing.T
	links, redis []string // By id − 1.
	dir          string
	mu           sync.Mutex
	running      map[int]*exec.Cmd
}

// startKV starts the first three of some processes as a cluster. The others are to be added. All get some
// more lines in their configurations.
func startKV(t *testing.T, all int, more ...string) *kvProcesses {
	t.Helper()
	const members = 3
	addresses, err := ports.Free(2 * all)
	require.NoError(t, err)
	p := &kvProcesses{
		t: t, links: addresses[:all], redis: addresses[all:], dir: t.TempDir(),
		running: map[int]*exec.Cmd{},
	}
	t.Cleanup(func() {
		for id := range all {
			p.kill(id + 1)
		}
	})
	for id := 1; id <= all; id++ {
		text := fmt.Sprintf("cluster: test\nprocess: %d\ndir: %q\nredis: %s\njoin: %t\n",
			id, filepath.Join(p.dir, fmt.Sprint(id)), p.redis[id-1], id > members)
		text += "autoInit: true\npeers:\n"
		for other := 1; other <= members; other++ {
			text += fmt.Sprintf("  %d: %s\n", other, p.links[other-1])
		}
		if id > members {
			text += fmt.Sprintf("  %d: %s\n", id, p.links[id-1])
		}
		text += strings.Join(more, "\n")
		if id <= members && !strings.Contains(text, "\nengine: ") { // A newcomer needs none.
			text += "\nengine: registers\n"
		}
		require.NoError(t, os.WriteFile(p.config(id), []byte(text), 0o600))
	}
	for id := 1; id <= members; id++ {
		p.start(id)
	}
	return p
}

func (p *kvProcesses) config(id int) string {
	return filepath.Join(p.dir, fmt.Sprint(id, ".yaml"))
}

// start runs a process and waits until it answers.
func (p *kvProcesses) start(id int) {
	p.t.Helper()
	c := exec.Command(program, "kv", "node", "--config", p.config(id))
	var said bytes.Buffer
	c.Stderr = &said
	require.NoError(p.t, c.Start())
	p.mu.Lock()
	p.running[id] = c
	p.mu.Unlock()
	client := redistest.Dial(p.t, p.redis[id-1])
	defer client.Close()
	require.Eventually(p.t, func() bool {
		err := client.Do("PING").Err()
		_, refused := errors.AsType[redigo.Error](err) // It may want a password, or TLS.
		return err == nil || refused
	}, time.Minute, 10*time.Millisecond)
}

// kill ends a process with SIGKILL.
func (p *kvProcesses) kill(id int) {
	p.mu.Lock()
	c := p.running[id]
	delete(p.running, id)
	p.mu.Unlock()
	if c != nil {
		assert.NoError(p.t, c.Process.Kill())
		_ = c.Wait() // It was killed.
	}
}

// members runs a command about members until it is done.
func (p *kvProcesses) members(args ...string) string {
	p.t.Helper()
	c := exec.CommandContext(p.t.Context(), program, append([]string{"kv", "members"}, args...)...)
	out, err := c.CombinedOutput()
	require.NoError(p.t, err, string(out))
	return string(out)
}

// TestKVAccess asks a store that wants a password and TLS, with and without the flags for them.
func TestKVAccess(t *testing.T) {
	t.Parallel()
	files := securetest.New(t).Process("test", 1)
	p := startKV(t, 3, "requirepass: secret",
		fmt.Sprintf("redisTLS: {cert: %q, key: %q}", files.Cert, files.Key))
	passwords := filepath.Join(p.dir, "passwords")
	require.NoError(t, os.WriteFile(passwords, []byte("\ufeffsecret\r\n"), 0o600))
	list := p.members("list", "--to", p.redis[0], "--ca", files.CA, "--password-file", passwords)
	assert.Contains(t, list, "here")
	for expected, flags := range map[string][]string{
		"redis-cli --tls: see --tls and --ca":                 {"--password", "secret"},
		"unknown authority":                                   {"--password", "secret", "--tls"},
		"NOAUTH Authentication required: see --password-file": {"--ca", files.CA},
		"WRONGPASS": {"--ca", files.CA, "--password", "guess"},
	} {
		r := paxon(t, "", append([]string{"kv", "members", "list", "--to", p.redis[0]}, flags...)...)
		assert.Equal(t, shell.StatusFailure, r.status)
		assert.Contains(t, r.stderr, expected)
	}
}

// TestKVLocal starts a cluster by one command, stops it, and goes on with it.
func TestKVLocal(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	addresses, err := ports.Free(3)
	require.NoError(t, err)
	port := portsInARow(t, addresses[0])
	passwords := filepath.Join(t.TempDir(), "passwords")
	require.NoError(t, os.WriteFile(passwords, []byte("secret\n"), 0o600))
	for start, file := range []string{"", passwords} {
		password := redigo.DialPassword([]string{"", "secret"}[start])
		client := redistest.Dial(t, fmt.Sprint("127.0.0.1:", port+1), password)
		c := exec.Command(program, "kv", "--dir", dir, "--port", fmt.Sprint(port), "--password-file", file)
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		said := make([]byte, 0, 1<<10)
		for !strings.Contains(string(said), "Ctrl-C") {
			n, err := out.Read(said[len(said):cap(said)])
			require.NoError(t, err, string(said))
			said = said[:len(said)+n]
		}
		assert.Contains(t, string(said), fmt.Sprint("redis-cli -p ", port+2))
		assert.EqualValues(t, start+1, client.Do("INCR", "starts").Int())
		assert.Equal(t, file != "", client.Do("AUTH", "secret").Err() == nil)
		require.NoError(t, c.Process.Signal(syscall.SIGINT))
		require.NoError(t, c.Wait())
	}
	r := paxon(t, "", "kv", "--dir", dir, "--processes", "5")
	assert.Equal(t, shell.StatusUsage, r.status)
	assert.Contains(t, r.stderr, "belongs to 3 processes")

	for _, id := range []string{"1", "2", "3"} {
		require.NoError(t, os.Rename(filepath.Join(dir, id), filepath.Join(dir, id+".away")))
	}
	r = paxon(t, "", "kv", "--dir", dir, "--port", fmt.Sprint(port))
	assert.Contains(t, r.stderr, "the storage of no process", "an empty store must not begin")
}

// A first run that has never served has lost nothing, even if no process has made its directory.
func TestKVLocalStartsAfterAFailedFirstRun(t *testing.T) {
	t.Parallel()
	addresses, err := ports.Free(1)
	require.NoError(t, err)
	dir := t.TempDir()
	args := []string{"kv", "-n", "1", "--port", fmt.Sprint(portOf(t, addresses[0])), "--dir", dir}
	obstacle := filepath.Join(dir, "1.stderr")
	require.NoError(t, os.Mkdir(obstacle, 0o700))
	require.Equal(t, shell.StatusFailure, paxon(t, "", args...).status)
	require.FileExists(t, filepath.Join(dir, "kv.json"))
	require.NoError(t, os.Remove(obstacle))

	c := exec.CommandContext(t.Context(), program, args...)
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	c.Stderr = c.Stdout
	require.NoError(t, c.Start())
	said, _ := bufio.NewReader(out).ReadString('\n')
	assert.Contains(t, said, "processes serve")
	require.NoError(t, c.Process.Signal(syscall.SIGINT))
	require.NoError(t, c.Wait())
}

// An earlier release wrote no engine into the kv.json of a store of registers.
func TestOnlyANewLocalStoreIsOrdered(t *testing.T) {
	addresses, err := ports.Free(2)
	require.NoError(t, err)
	args := []string{"kv", "-n", "1", "--port", fmt.Sprint(portOf(t, addresses[0])), "--dir"}
	mset := func(more ...string) (info string, _ error) {
		c := exec.CommandContext(t.Context(), program, append(args, more...)...)
		out, err := c.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, c.Start())
		defer func() {
			require.NoError(t, c.Process.Signal(syscall.SIGINT))
			require.NoError(t, c.Wait())
		}()
		require.True(t, bufio.NewScanner(out).Scan())
		client := redistest.Dial(t, addresses[0])
		defer client.Close()
		return client.Do("INFO").Text(), client.Do("MSET", "a", 1, "b", 2).Err()
	}

	fresh := t.TempDir()
	r := paxon(t, "", append(args, fresh, "--split-commands")...)
	assert.Equal(t, shell.StatusUsage, r.status)
	assert.Contains(t, r.stderr, "--engine registers")
	assert.NoFileExists(t, filepath.Join(fresh, "kv.json"))
	info, err := mset(fresh)
	require.NoError(t, err)
	assert.Contains(t, info, "# Ordered")

	old := t.TempDir()
	_, err = mset(old, "--engine", "registers")
	require.ErrorContains(t, err, "CROSSSLOT")
	remembered := fmt.Appendf(nil, `{"links":[%q]}`, addresses[1])
	require.NoError(t, os.WriteFile(filepath.Join(old, "kv.json"), remembered, 0o600))
	_, err = mset(old)
	require.ErrorContains(t, err, "CROSSSLOT")
	info, err = mset(old, "--split-commands")
	require.NoError(t, err)
	assert.Contains(t, info, "# Registers")
}

// portsInARow finds three ports that follow each other, from the port of an address on.
func portsInARow(t *testing.T, address string) int {
	t.Helper()
	for port := portOf(t, address); ; port += 3 {
		free := true
		for i := range 3 {
			l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", port+i))
			if free = free && err == nil; err == nil {
				require.NoError(t, l.Close())
			}
		}
		if free {
			return port
		}
	}
}

func portOf(t *testing.T, address string) int {
	t.Helper()
	tcp, err := net.ResolveTCPAddr("tcp", address)
	require.NoError(t, err)
	return tcp.Port
}

// TestKVUsage has mistakes refused with status 2, by what came and what was expected.
func TestKVUsage(t *testing.T) {
	dir := t.TempDir()
	config := filepath.Join(dir, "kv.yaml")
	good := "cluster: c\nprocess: 1\ndir: d\nredis: 127.0.0.1:0\npeers:\n  1: a:1\n  2: a:2\n  3: a:3\n"
	for text, expected := range map[string]string{
		good + "prepare: 1\n":                                "[p1] misses the accept quorum [p2 p3]",
		good + "accept: [[1, 2], [3, 4]]\n":                  "expected some of [1 2 3]",
		good + "prepare: all\n":                              "1 or more, or a list of lists",
		good + "prepare: 0\n":                                `"0": expected a number of processes`,
		strings.Replace(good, "redis: 127.0.0.1:0\n", "", 1): "expected host:port for clients",
		good + "fsync: maybe\n":                              "fsync",
	} {
		require.NoError(t, os.WriteFile(config, []byte(text), 0o600))
		r := paxon(t, "", "kv", "node", "--config", config)
		assert.Equal(t, shell.StatusUsage, r.status, r.stderr)
		assert.Contains(t, r.stderr, expected)
		assert.NoDirExists(t, filepath.Join(dir, "d"))
	}
	for _, args := range [][]string{
		{"kv", "node"},
		{"kv", "--processes", "0"},
		{"kv", "--port", "70000"},
		{"kv", "members", "add", "4"},
		{"kv", "members", "remove"},
	} {
		r := paxon(t, "", args...)
		assert.Equal(t, shell.StatusUsage, r.status, args)
		assert.Contains(t, r.stderr, "expected")
	}
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	port := fmt.Sprint(portOf(t, taken.Addr().String()))
	r := paxon(t, "", "kv", "--processes", "1", "--port", port)
	assert.Equal(t, shell.StatusFailure, r.status)
	assert.Contains(t, r.stderr, "address already in use: expected 1 free ports from --port "+port+" on")

	addresses, err := ports.Free(1)
	require.NoError(t, err)
	r = paxon(t, "", "kv", "members", "list", "--to", addresses[0])
	assert.Equal(t, shell.StatusFailure, r.status)
	assert.Contains(t, r.stderr, "expected the address for clients of a running process")
}

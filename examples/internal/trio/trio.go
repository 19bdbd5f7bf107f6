package trio

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/cmd/paxon/cluster"
	"paxon/node"
	"paxon/process"
	"paxon/seasons"
)

// Main is the body of TestMain. It runs the program if the executable was started as a process of the three.
func Main(m *testing.M, program func()) {
	if len(os.Args) != 2 || filepath.Ext(os.Args[1]) != ".yaml" {
		m.Run()
		return
	}
	go program()
	_, _ = io.Copy(io.Discard, os.Stdin) // The input ends with the test.
}

// Process is one of the three, through all its starts.
type Process struct {
	*cluster.Child        // The last start.
	File           string // The path of Config.
	Config         node.Config
	t              *testing.T
}

var loopback = regexp.MustCompile(`127\.0\.0\.1:\d+`)

// addresses returns two free addresses for each process: those of a local cluster that never starts.
func addresses(t *testing.T, processes int) (free []string) {
	t.Helper()
	local, err := cluster.NewLocal("", t.TempDir(), seasons.Paxos(), processes)
	require.NoError(t, err)
	for i := range processes {
		_, file := local.Files(process.ID(i + 1))
		config, err := node.ReadConfig(file)
		require.NoError(t, err)
		free = append(free, config.Peers[config.Process], config.API)
	}
	return free
}

// Configure writes the configurations, and starts nothing.
func Configure(t *testing.T) (all [3]*Process) {
	t.Helper()
	free := addresses(t, len(all))
	dir, moved := t.TempDir(), map[string]string{}
	for i := range all {
		name := fmt.Sprintf("node%d.yaml", i+1)
		shipped, err := os.ReadFile(name)
		require.NoError(t, err)
		text := loopback.ReplaceAllStringFunc(string(shipped), func(address string) string {
			if moved[address] == "" {
				moved[address], free = free[0], free[1:]
			}
			return moved[address]
		})
		p := &Process{File: filepath.Join(dir, name), t: t}
		require.NoError(t, os.WriteFile(p.File, []byte(strings.Replace(text, "./out", dir, 1)), 0o644))
		p.Config, err = node.ReadConfig(p.File)
		require.NoError(t, err)
		all[i] = p
	}
	return all
}

// Start is Configure, and starts all processes.
func Start(t *testing.T) [3]*Process {
	t.Helper()
	all := Configure(t)
	for _, p := range all {
		p.Start()
	}
	return all
}

// StartOnMemory is Start with a variant on a small shared memory.
func StartOnMemory(t *testing.T, variant string) [3]*Process {
	t.Helper()
	// With memory of the default size, a process that was away could catch up without an image.
	const size, limits = 5 << 20, "limits: {payloadBytes: 300KiB, batchBytes: 256KiB}\n"
	all, keys := Configure(t), fmt.Sprintf("variant: %s\nmemory: %q\n%s", variant, t.TempDir(), limits)
	for _, p := range all {
		text, err := os.ReadFile(p.File)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(p.File, append(text, keys...), 0o644))
		p.Config, err = node.ReadConfig(p.File)
		require.NoError(t, err)
	}
	_, err := all[0].Config.FormatMemory(1, size)
	require.NoError(t, err)
	for _, p := range all {
		p.Start()
	}
	return all
}

// Start starts the process and waits for its HTTP server. A failed test shows the end of its log.
func (p *Process) Start() {
	p.t.Helper()
	executable, err := os.Executable()
	require.NoError(p.t, err)
	child, err := cluster.Spawn([]string{executable, p.File}, p.File+".log")
	require.NoError(p.t, err)
	p.Child = child
	p.t.Cleanup(func() {
		if child.Kill(); p.t.Failed() {
			p.t.Log(child.Err())
		}
	})
	require.Eventually(p.t, func() bool {
		status, _ := p.Call("GET /", "", nil)
		return status != 0
	}, time.Minute, 5*time.Millisecond)
}

// Call sends a request such as "GET /words", and decodes the answer. The status is 0 without a whole answer.
// The error is nil only with status 200.
func (p *Process) Call(request, body string, answer any) (status int, err error) {
	method, path, _ := strings.Cut(request, " ")
	url := "http://" + p.Config.API + path
	q, err := http.NewRequestWithContext(p.t.Context(), method, url, strings.NewReader(body))
	if err != nil {
		return 0, err
	}
	q.Close = true // A kept connection may belong to an earlier start.
	response, err := http.DefaultClient.Do(q)
	if err != nil {
		return 0, err
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	switch {
	case err != nil:
		return 0, err
	case response.StatusCode != http.StatusOK:
		return response.StatusCode, fmt.Errorf("%s: %s: %s", request, response.Status, text)
	}
	return response.StatusCode, json.Unmarshal(text, answer)
}

// Must is a Call that has to succeed.
func Must[A any](p *Process, request, body string) (answer A) {
	p.t.Helper()
	_, err := p.Call(request, body, &answer)
	require.NoError(p.t, err, p.Config.Process)
	return answer
}

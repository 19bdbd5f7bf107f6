//go:build long

package command

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/command/internal/shell"
	"paxon/teach"
)

// taught lets a program serve its page, fetches the content and the engine, and presses Ctrl-C.
func taught(t *testing.T, program string, args ...string) (content teach.Content, wasm []byte) {
	t.Helper()
	args = append([]string{"teach", "--no-browser", "--port=0"}, args...)
	c := exec.CommandContext(t.Context(), program, args...)
	var problems bytes.Buffer
	c.Stderr, c.Env = &problems, append(os.Environ(), "GOWORK=off")
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	var url string
	if _, err := fmt.Fscanln(out, &url); err != nil {
		t.Fatal(c.Wait(), problems.String())
	}
	fetch := func(name string) []byte {
		answer, err := http.Get(url + name)
		require.NoError(t, err)
		defer answer.Body.Close()
		data, err := io.ReadAll(answer.Body)
		require.NoError(t, err)
		return data
	}
	_, value, _ := bytes.Cut(fetch("content.js"), []byte("="))
	require.NoError(t, json.NewDecoder(bytes.NewReader(value)).Decode(&content))
	wasm = fetch("paxon.wasm")
	require.NoError(t, c.Process.Signal(os.Interrupt))
	require.NoError(t, c.Wait())
	require.Empty(t, problems.String(), "no progress without a terminal")
	return content, wasm
}

func TestTeachServes(t *testing.T) {
	content, wasm := taught(t, program, "duelling-proposers")
	require.Equal(t, "story=duelling-proposers", content.Start)
	require.NotEmpty(t, content.Lecture.Parts)
	require.NotEmpty(t, content.Labs)
	require.True(t, bytes.Contains(wasm, []byte("paxonHandle")))
}

func TestTeachWritesACourse(t *testing.T) {
	clone, err := filepath.Abs("..")
	require.NoError(t, err)
	dir := course(t)
	r := teachIn(t, program, dir, "alone --stories mine --lecture lecture.yaml --out page",
		"PAXON_SOURCE="+clone)
	require.Equal(t, result{stdout: "page/index.html\n"}, r)
	for name, want := range map[string]string{"content.js": `"story=alone"`, "handout.html": "Week one"} {
		text, err := os.ReadFile(filepath.Join(dir, "page", name))
		require.NoError(t, err)
		require.Contains(t, string(text), want)
	}

	require.FileExists(t, filepath.Join(dir, "page", "notes.html"))
	r = teachIn(t, program, dir, "--lecture 45 --for students --url https://example.org/paxos --out page",
		"PAXON_SOURCE="+clone)
	require.Zero(t, r.status, r.stderr)
	require.NoFileExists(t, filepath.Join(dir, "page", "notes.html"), "the earlier notes are gone")
	require.FileExists(t, filepath.Join(dir, "page", "slides.pdf"))
	handout, err := os.ReadFile(filepath.Join(dir, "page", "handout.html"))
	require.NoError(t, err)
	require.Contains(t, string(handout), "Paxos in 45 minutes")
	require.Contains(t, string(handout), ">https://example.org/paxos/#story=no-failure<")
}

// pageOfOnesOwn lets a program build itself for the browser, and then takes away what it needs for that.
func pageOfOnesOwn(t *testing.T, ballot string) {
	t.Helper()
	content, wasm := taught(t, ballot)
	require.Equal(t, "run=votes%3D3.2.2&level=all", content.Start)
	for text, has := range map[string]bool{
		"paxonHandle": true, "more than half of the votes": true, "spf13/cobra": false, "net/http.": false,
	} {
		require.Equal(t, has, bytes.Contains(wasm, []byte(text)), text)
	}

	dir := course(t)
	fails := func(status int, want, args string, variables ...string) {
		t.Helper()
		r := teachIn(t, filepath.Join(dir, "ballot"), dir,
			"--stories mine --lecture lecture.yaml --out page "+args, append(variables, "GOWORK=off")...)
		require.Equal(t, status, r.status, r.stderr)
		require.Regexp(t, want, r.stderr)
		require.NoDirExists(t, filepath.Join(dir, "page"))
	}
	require.NoError(t, os.Rename(ballot, filepath.Join(dir, "ballot")))
	require.NoError(t, os.Rename(filepath.Dir(ballot), filepath.Join(dir, "moved")))
	fails(shell.StatusFailure, "install Go", "", "PATH=")
	fails(shell.StatusFailure, "found no source of this program.* --source", "")
	fails(shell.StatusUsage, "--source mine: expected the main package", "--source mine")
	native := []byte("package main\n\nimport \"syscall\"\n\nvar _ = syscall.Flock\n")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "moved", "lock.go"), native, 0o600))
	fails(shell.StatusFailure, `undefined: syscall.Flock\n.*//go:build !js`, "--source moved")
}

// Mistakes are found before Go is needed.
func TestTeachMistakes(t *testing.T) {
	t.Parallel()
	dir := course(t)
	for args, want := range map[string]string{
		"a b":                            "2 arguments: expected at most one",
		"a --level all":                  `--level with "a", which has its own run`,
		"--list --out page":              "--list makes no page",
		"--out page --port 1":            "--port with --out",
		"--out mine":                     "mine has other files, such as alone",
		"--out=":                         "--out is empty",
		"--source .":                     "paxon has no seasons of its own",
		"--port 65536":                   "expected 0 to 65535",
		"--processes 10":                 "expected 1 to 9",
		"--level tob":                    "expected one of register,consensus,leader,all",
		"--variant zab":                  `"zab": expected one of crash-stop, `,
		"dueling-proposers":              `do you mean "duelling-proposers"?`,
		"spring+fall":                    "do you mean --variant spring+fall?",
		"missing.json":                   `no story or file "missing.json": paxon teach --list`,
		"lecture.yaml":                   "the page plays a schedule.json",
		"mine":                           "mine has no schedule.json",
		"mine/alone":                     "add it with --stories",
		"search":                         "has the choices of a search",
		"file:///index.html":             "expected #run= or #story=",
		"#story=alone":                   "needs --stories",
		"#run=paxos&n=x":                 "expected a number",
		"#run=mine":                      "another program, with seasons of its own, may know it",
		"--stories missing":              "expected an existing directory",
		"--stories search":               "--stories search: there is no story.md",
		"--stories untrue":               "--stories untrue: story alone, step 1: ",
		"--stories mine --stories mine":  "a second story alone",
		"--for pupils":                   "expected teachers or students",
		"--url example.org":              "expected the address of the page",
		"--url https://example.org/#a":   "expected the address of the page",
		"--words raft":                   "expected paper or lamport",
		"#run=paxos&level=all&do=call,r": "the link is incomplete",
		"--lecture 60":                   "or 45, 90, week-1, week-2 or caspaxos",
		"--lecture missing":              "no such file",
		"--lecture lecture.yaml":         "--lecture: lecture.yaml",
	} {
		r := teachIn(t, program, dir, args, "PATH=")
		assert.Equal(t, shell.StatusUsage, r.status, args)
		assert.Contains(t, r.stderr, want, args)
		assert.Empty(t, r.stdout, args)
	}
}

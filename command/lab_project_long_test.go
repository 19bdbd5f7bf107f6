//go:build !js && long

package command

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// project starts the term project in a folder, and saves a solution as Windows does.
func (c classroom) project(dir, language, solution string) {
	c.lab(0, "start log --language "+language+" "+dir)
	text, err := os.ReadFile(filepath.Join("..", "teach", "labs", "testdata", "log", solution))
	require.NoError(c, err)
	for name, text := range map[string]string{
		dir + "/node" + filepath.Ext(solution): string(text),
		dir + "/commands.txt":                  c.read(dir + "/commands.txt"),
	} {
		c.save(name, "\ufeff"+strings.ReplaceAll(text, "\n", "\r\n"))
	}
}

func TestLabProject(t *testing.T) {
	c := newClassroom(t)
	assert.Contains(t, c.lab(0, ""), "log A replicated log")
	c.lab(0, "start log --language python idle")
	c.lab(0, "start log --language go kit")
	c.lab(0, "start 6 six")
	c.project("ada", "python", "raft.py")
	c.save("typo/commands.txt", "run: ./none")
	c.save("unbuilt/commands.txt", "build: false\nrun: true")
	for args, want := range map[string]string{
		"start log x":                    "expected python or go",
		"start 1 x --language go":        "only for the lab log",
		"check six --seed 1":             "only for the lab log",
		"check six --key k":              "for lab 6",
		"check idle --key k --seed 1":    "--key with --seed",
		"check idle --stage 7":           "expected 1 to 6",
		"check idle --words paper":       "only for a numbered lab",
		"serve idle":                     "expected 1, 2 or 3",
		"serve --id 1 six":               "has no commands.txt",
		"grade --key k idle six":         "looks like lab log",
		"grade --key k --tests six idle": "--tests for the lab log",
	} {
		assert.Contains(t, c.lab(2, args), want)
	}
	said := c.lab(1, "check --hint idle")
	assert.Regexp(t, `“Delivery”.*paxon lab check --stage 1 --seed 1 idle.*Hint 1 of 2`, said)
	assert.Equal(t, said, c.lab(1, "check --stage 1 --seed 1 idle"))
	assert.Equal(t, said, c.lab(1, "check --isolated --key k idle"))
	assert.Contains(t, c.lab(1, "check --isolated --key k --stage 3 idle"),
		"--seed 119996244105316914 idle")
	assert.Contains(t, c.lab(0, "check --isolated --key k --stage 1 ada"), "6 runs")
	assert.Contains(t, c.read("idle/run.txt"), "gets the request")
	assert.Contains(t, c.read("idle/verdict.svg"), "<svg")
	assert.Contains(t, c.lab(0, "check --stage 6 ada"), "kill -9")

	c.project("bob", "go", "raft.go")
	c.save("bob/node.go", strings.Replace(c.read("bob/node.go"), "n.forward()\r\n\t\tn.replicate()",
		"if n.Now < 400 { n.forward() }; n.replicate()", 1))
	c.lab(1, "grade --isolated --key k --lab log --out g.csv bob idle kit typo unbuilt six")
	for name, want := range map[string][2]string{
		"bob": {"15", "Stage 2"}, "idle": {"0", "“Delivery”"}, "kit": {"0", "“Delivery”"},
		"typo": {"0", "cannot start"}, "unbuilt": {"0", "does not build"}, "six": {"", "commands.txt"},
	} {
		assert.Equal(t, want[0], c.grades()[name]["points"], name)
		assert.Contains(t, c.grades()[name]["note"], want[1], name)
	}
	assert.Contains(t, c.lab(0, "grade --isolated --key k --json idle"),
		`"lab":"log","score":0,"max_score":100`)
}

// The program delivers its records at the start, and each request once it is durable.
func TestLabServeKeepsRecords(t *testing.T) {
	c := newClassroom(t)
	c.lab(0, "start log --language python .")
	c.save("node.py", "from kit import Process\nclass Node(Process):\n"+
		"    def on_start(self, records): [self.deliver(r['v']) for r in records]\n"+
		"    def on_request(self, v): self.store({'v': v}, lambda: self.deliver(v))\nNode().run()\n")
	for _, typed := range []string{"hello", ""} {
		free, err := net.ListenUDP("udp", &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1)})
		require.NoError(t, err)
		_, port, _ := net.SplitHostPort(free.LocalAddr().String())
		require.NoError(t, free.Close())
		server := c.command(program, "lab serve --id 1 --port "+port)
		server.Stdin = strings.NewReader(fmt.Sprintln(typed))
		out, err := server.StdoutPipe()
		require.NoError(t, err)
		require.NoError(t, server.Start())
		line, _ := bufio.NewReader(io.LimitReader(out, 100)).ReadString('\n')
		assert.Equal(t, "1 \"hello\"\n", line)
		require.NoError(t, server.Process.Kill())
		require.Error(t, server.Wait())
	}
}

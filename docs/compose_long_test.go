//go:build long

package docs

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

// mark is a line between the outputs of two listings.
const mark = "\x01listing"

// script makes one shell script of all listings: it writes the files and runs the commands, in their order.
func script(all []listing) string {
	var b strings.Builder
	b.WriteString("set -e\ntrap 'kill $(jobs -p) 2>/dev/null || true; wait' EXIT\n")
	for i, l := range all {
		fmt.Fprintf(&b, "echo; echo '%s%d'\n", mark, i)
		switch {
		case l.file != "":
			fmt.Fprintf(&b, "mkdir -p '%s'\ncat >'%s' <<'END OF LISTING'\n%sEND OF LISTING\n",
				filepath.Dir(l.file), l.file, l.text)
		case l.language == "sh":
			b.WriteString(l.text)
		}
	}
	fmt.Fprintf(&b, "echo; echo '%s%d'\n", mark, len(all))
	return b.String()
}

// carryOut runs the listings in an empty folder, as their reader does, and compares the outputs.
func carryOut(t *testing.T, all []listing) {
	t.Helper()
	require.NotEmpty(t, all)
	clone, err := filepath.Abs("..")
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(t.Context(), 8*time.Minute)
	defer cancel()
	shell := exec.CommandContext(ctx, "bash", "-c", script(all))
	shell.Dir = t.TempDir()
	shell.Env = append(os.Environ(), "PAXON="+clone, "GOWORK=off")
	shell.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	shell.Cancel = func() error { return syscall.Kill(-shell.Process.Pid, syscall.SIGKILL) }
	shell.WaitDelay = time.Second
	var out bytes.Buffer
	shell.Stdout, shell.Stderr = &out, &out
	err = shell.Run()
	require.NoError(t, err, "%s", out.String())

	said := strings.Split(out.String(), mark)
	for i, l := range all {
		if l.language == "text" { // The output of the listing before.
			require.Regexp(t, expected(l.text), said[i], "the output in line %d", l.line)
		}
	}
}

// TestCompose carries out compose.md in an empty folder, as its reader does, and then replace.md and
// parts.md. They share one module, and so what it has compiled.
func TestCompose(t *testing.T) {
	page, err := os.ReadFile("compose.md")
	require.NoError(t, err)
	addresses, err := ports.Free(8)
	require.NoError(t, err)
	links, api := addresses[:4], addresses[4:]
	text := strings.ReplaceAll(string(page), "127.0.0.1:720$p",
		fmt.Sprintf("$(echo %s | cut -d ' ' -f $p)", strings.Join(api, " ")))
	for i := range 4 {
		text = strings.ReplaceAll(text, fmt.Sprintf("127.0.0.1:710%d", i+1), links[i])
		text = strings.ReplaceAll(text, fmt.Sprintf("127.0.0.1:720%d", i+1), api[i])
	}
	second := listings(fileText(t, "replace.md"))
	recipes := listings(fileText(t, "parts.md"))
	carryOut(t, slices.Concat(listings(text), second, recipes))
}

// TestACopyOfTheBankPassesItsTests runs the commands of "A state on disk" in machines.md.
func TestACopyOfTheBankPassesItsTests(t *testing.T) {
	_, section, _ := strings.Cut(fileText(t, "machines.md"), "\n### A state on disk\n")
	section, _, _ = strings.Cut(section, "\n#")
	passed := listing{language: "text", text: "ok  \texample.com/mine/bank\n"}
	carryOut(t, append(listings(section), passed))
}

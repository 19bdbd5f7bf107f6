package browser_test

import (
	"bufio"
	"context"
	"flag"
	"fmt"
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

var pictures = flag.String("pictures", "", "write screenshots into this `folder`")

// All tests share these.
var (
	paxon    string          // The program.
	site     string          // The URL of its page.
	chromium context.Context // Each tab has a profile of its own in it.
	scratch  string          // A folder that lasts until the last test has ended.
)

func TestMain(m *testing.M) {
	if err := run(m); err != nil {
		log.Fatal(err)
	}
}

// notRun begins the error of a machine that cannot run the tests. The hunt looks for it.
const notRun = "not run: it needs"

func run(m *testing.M) error {
	if _, err := os.Stat(axeFile); err != nil {
		return fmt.Errorf("%s axe-core, from npm ci in teach/page: %w", notRun, err)
	}
	var err error
	if scratch, err = os.MkdirTemp("", "paxon-browser-"); err != nil {
		return err
	}
	defer os.RemoveAll(scratch) //nolint:errcheck // The tests are over.
	paxon = filepath.Join(scratch, "paxon")
	out, err := exec.Command("go", "build", "-C", "../..", "-o", paxon, "./cmd/paxon").CombinedOutput()
	if err != nil {
		return fmt.Errorf("%w: %s", err, out)
	}
	var stop func()
	if site, stop, err = serve(exec.Command(paxon, "teach")); err != nil {
		return err
	}
	defer stop()
	chromium, stop = chromedp.NewContext(context.Background(), chromedp.WithAllocatorOptions(
		chromedp.DisableGPU, chromedp.Flag("disable-component-update", true),
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1")))
	defer stop()
	if err := chromedp.Do(chromium); err != nil {
		return fmt.Errorf("%s Chromium, which has not started: %w", notRun, err)
	}
	m.Run()
	return nil
}

// serve starts a command that serves a page, and waits for its URL.
func serve(c *exec.Cmd) (url string, stop func(), err error) {
	var problems strings.Builder
	c.Args, c.Stderr = append(c.Args, "--no-browser", "--port", "0"), &problems
	out, err := c.StdoutPipe()
	if err != nil {
		return "", nil, err
	}
	if err := c.Start(); err != nil {
		return "", nil, err
	}
	address := regexp.MustCompile(`http://127\.0\.0\.1:\d+`)
	for lines := bufio.NewScanner(out); url == ""; url = address.FindString(lines.Text()) {
		if !lines.Scan() {
			return "", nil, fmt.Errorf("%v has printed no URL: %w: %s", c.Args, c.Wait(), &problems)
		}
	}
	return url + "/", func() {
		_ = c.Process.Signal(os.Interrupt)
		_, _ = io.Copy(io.Discard, out)
		_ = c.Wait()
	}, nil
}

// command runs a program that must succeed.
func command(t testing.TB, program string, args ...string) {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// written has the URL of the folder that each command line has written. No test runs in parallel.
var written = map[string]string{}

// folder writes the page of a program into a folder, and returns its URL. Tests share the folder of a
// command line, because each run links the engine anew. So no test may change the files.
func folder(t testing.TB, program string, args ...string) string {
	t.Helper()
	line := fmt.Sprintf("%s %q", program, args)
	if written[line] == "" {
		dir, err := os.MkdirTemp(scratch, "page-") //nolint:usetesting // The folder outlasts the test.
		require.NoError(t, err)
		command(t, program, append(args, "--out", dir)...)
		written[line] = "file://" + dir + "/index.html"
	}
	return written[line]
}

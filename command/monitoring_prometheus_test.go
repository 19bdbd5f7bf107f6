//go:build prometheus

package command_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/ports"
)

// The tests of this file need the programs prometheus and promtool.

func promtool(t *testing.T, input string, args ...string) {
	t.Helper()
	c := exec.CommandContext(t.Context(), "promtool", args...)
	c.Stdin = strings.NewReader(input)
	out, err := c.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

func TestPromtoolAcceptsTheFiles(t *testing.T) {
	promtool(t, "", "check", "config", monitoring+"prometheus.yaml")
	promtool(t, "", "check", "rules", monitoring+"alerts.yaml")
	promtool(t, "", "test", "rules", monitoring+"alerts_test.yaml")
}

// startPrometheus returns the URL of a Prometheus that scrapes the targets as the job paxon.
func startPrometheus(t *testing.T, targets []string) string {
	t.Helper()
	dir := t.TempDir()
	config := filepath.Join(dir, "prometheus.yaml")
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil,
		"scrape_configs: [{job_name: paxon, scrape_interval: 1s, static_configs: [{targets: ['%s']}]}]",
		strings.Join(targets, "', '")), 0o600))
	address, err := ports.Free(1)
	require.NoError(t, err)
	c := exec.CommandContext(t.Context(), "prometheus", "--log.level=error", "--config.file="+config,
		"--storage.tsdb.path="+filepath.Join(dir, "data"), "--web.listen-address="+address[0])
	c.Stderr = t.Output()
	require.NoError(t, c.Start())
	t.Cleanup(func() { _ = c.Wait() }) // The end of the test has killed it.
	return "http://" + address[0]
}

// hasData says whether a query returns a number.
func hasData(server, query string) bool {
	text, err := get(server + "/api/v1/query?query=" + url.QueryEscape(query))
	type sample struct{ Value [2]any }
	var answer struct{ Data struct{ Result []sample } }
	return err == nil && json.Unmarshal([]byte(text), &answer) == nil &&
		slices.ContainsFunc(answer.Data.Result, func(s sample) bool { return s.Value[1] != "NaN" })
}

func TestEveryQueryReturnsData(t *testing.T) {
	d := deploy(t)
	server := startPrometheus(t, d.targets)
	variables := strings.NewReplacer(
		"$job", "paxon", "$__rate_interval", "1m", "$__range", "1h", " or vector(0)", "")
	var empty []string
	for _, query := range panelQueries(t) {
		empty = append(empty, variables.Replace(query))
	}
	// With bool, a comparison has a result also while its alert does not fire.
	comparison := regexp.MustCompile(` (==|<|>) `)
	for _, r := range rules(t) {
		whole, _, _ := strings.Cut(comparison.ReplaceAllString(r.Expr, " $1 bool "), " unless ")
		empty = append(empty, whole)
	}
	defer func() { t.Logf("without data: %q", empty) }()
	for deadline := time.Now().Add(2 * time.Minute); len(empty) > 0; <-time.After(200 * time.Millisecond) {
		require.True(t, time.Now().Before(deadline), "some queries have no data")
		d.work()
		empty = slices.DeleteFunc(empty, func(query string) bool { return hasData(server, query) })
	}
	for _, target := range d.targets {
		text, err := get("http://" + target + "/metrics")
		require.NoError(t, err)
		promtool(t, text, "check", "metrics")
	}
}

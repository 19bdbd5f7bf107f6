//go:build hunt

package main

import (
	"bytes"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// The tests are those of this module, in a copy where only the start of etcd is replaced. So no go.mod of
// Paxon needs it.
const (
	apiserver    = "k8s.io/apiserver@v0.37.4"
	apiserverSum = "h1:NLb5TsZCScPD542+7YQg0OFv/T2BAGUWQ3TcB8DHX5M="
)

// Package etcd3 runs the suite of pkg/storage/testing on etcd, beside tests of its own. One file of package
// cacher runs it through the watch cache.
func TestKubernetesStorage(t *testing.T) {
	storage := filepath.Join(copyOfApiserver(t), "pkg", "storage")
	clusters := httptest.NewServer(lendClusters(t))
	defer clusters.Close()
	var sources []byte
	for _, files := range []string{"etcd3/*_test.go", "cacher/cacher_test.go"} {
		source := contents(t, filepath.Join(storage, files))
		sources = append(sources, source...)
		t.Run(filepath.Dir(files), func(t *testing.T) {
			tests := "^(" + strings.Join(functions(source, "Test"), "|") + ")$"
			command := exec.CommandContext(t.Context(), "go", "test", "-trimpath", "-count=1", "-v")
			// One case of TestGet waits for 3 s. The others must run beside it, because their object expires.
			command.Args = append(command.Args, "-run", tests, "-parallel", "2")
			command.Dir = filepath.Join(storage, filepath.Dir(files))
			command.Env = append(os.Environ(), "JUDGE_CLUSTERS="+clusters.URL, "GOWORK=off")
			output, err := command.CombinedOutput()
			require.NoError(t, err, "%s", regexp.MustCompile(`(?m)^ *--- PASS: .*\n`).ReplaceAll(output, nil))
			ran := bytes.Count(output, []byte("--- PASS: "))
			require.Positive(t, ran)
			skipped := regexp.MustCompile(`--- SKIP: \S+`).FindAll(output, -1)
			t.Logf("%d tests and subtests have passed; these have skipped themselves: %s", ran, skipped)
		})
	}
	suite := functions(contents(t, filepath.Join(storage, "testing", "*_tests.go")), "Run")
	require.NotEmpty(t, suite)
	for _, name := range suite {
		require.True(t, bytes.Contains(sources, []byte("storagetesting."+name+"(")), "no test calls %s", name)
	}
	t.Logf("they call all %d functions of the suite", len(suite))
}

func copyOfApiserver(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	download := exec.CommandContext(t.Context(), "go", "mod", "download", "-json", apiserver)
	download.Dir = dir
	output, err := download.Output()
	require.NoError(t, err, "%s", output)
	var module struct{ Dir, Sum string }
	require.NoError(t, json.Unmarshal(output, &module))
	require.Equal(t, apiserverSum, module.Sum)
	require.NoError(t, os.CopyFS(dir, os.DirFS(module.Dir)))
	replaced := filepath.Join(dir, "pkg", "storage", "etcd3", "testserver", "test_server.go")
	require.FileExists(t, replaced)
	require.NoError(t, os.WriteFile(replaced, contents(t, "testdata/test_server.go"), 0o600))
	return dir
}

// lendClusters answers each request with an endpoint of a new cluster, which ends with the request. The tests
// assume one server: a watch must see a compaction at once. They get the last process, usually a follower.
func lendClusters(t *testing.T) http.HandlerFunc {
	t.Helper()
	dir := folder(t)
	var count atomic.Int64
	return func(w http.ResponseWriter, r *http.Request) {
		own := filepath.Join(dir, strconv.FormatInt(count.Add(1), 10))
		c, err := startCluster(r.Context(), t, own, r.FormValue("progress"))
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		defer c.close()
		say(w, "%s", c.serving[len(c.serving)-1].clients)
		if http.NewResponseController(w).Flush() == nil {
			<-r.Context().Done()
		}
	}
}

// contents returns the text of all files that match a pattern.
func contents(t *testing.T, pattern string) (text []byte) {
	t.Helper()
	files, err := filepath.Glob(pattern)
	require.NoError(t, err)
	require.NotEmpty(t, files, pattern)
	for _, file := range files {
		read, err := os.ReadFile(file)
		require.NoError(t, err)
		text = append(text, read...)
	}
	return text
}

// functions returns the names with a prefix that a source declares.
func functions(source []byte, prefix string) (names []string) {
	for _, match := range regexp.MustCompile(`(?m)^func (`+prefix+`\w+)\(`).FindAllSubmatch(source, -1) {
		names = append(names, string(match[1]))
	}
	return names
}

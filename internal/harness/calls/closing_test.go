package calls_test

import (
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// opener opens a value of a public type, and returns its method Close.
type opener func(t *testing.T) (closer func() error)

// errorless adapts a method Close without a result.
func errorless(closer func()) func() error {
	return func() error {
		closer()
		return nil
	}
}

func TestCloseTakesASecondCall(t *testing.T) {
	for name, open := range openers {
		t.Run(name, func(t *testing.T) {
			closer := open(t)
			require.NoError(t, closer())
			require.NoError(t, closer())
		})
	}
}

func TestCloseTakesConcurrentCalls(t *testing.T) {
	for name, open := range openers {
		t.Run(name, func(t *testing.T) {
			closer := open(t)
			var calls sync.WaitGroup
			for range 8 {
				calls.Go(func() { assert.NoError(t, closer()) })
			}
			calls.Wait()
		})
	}
}

// elsewhere has the types that cannot be in openers, with the reason.
var elsewhere = map[string]string{
	"examples/pebbled.Store":              "its package has the test, which needs a Go that Pebble knows",
	"internal/tooling/torture.Namespaces": "its Close changes the network of the machine",
}

func TestEachPublicCloseHasAnOpener(t *testing.T) {
	method := regexp.MustCompile(`(?m)^func \(\w+ \*?([A-Z]\w*)(\[\w+\])?\) Close\(`)
	var found []string
	module := os.DirFS("../../..")
	err := fs.WalkDir(module, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && isPrivate(module, name):
			return fs.SkipDir
		case strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go"):
			for _, match := range method.FindAllSubmatch(must(fs.ReadFile(module, name)), -1) {
				found = append(found, path.Dir(name)+"."+string(match[1]))
			}
		}
		return nil
	})
	require.NoError(t, err)
	listed := slices.AppendSeq(slices.Collect(maps.Keys(openers)), maps.Keys(elsewhere))
	listed = slices.DeleteFunc(listed, func(name string) bool { return strings.HasPrefix(name, "internal/") })
	assert.ElementsMatch(t, slices.Compact(slices.Sorted(slices.Values(found))), listed)
}

// isPrivate reports whether a folder has no public packages of the main module.
func isPrivate(module fs.FS, folder string) bool {
	_, noModule := fs.Stat(module, path.Join(folder, "go.mod"))
	name := path.Base(folder)
	private := []string{"internal", "testdata", "node_modules"}
	return noModule == nil || name[0] == '.' || slices.Contains(private, name)
}

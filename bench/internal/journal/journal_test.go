package journal

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

const whole = "{\"paxonBenchFormat\":1}\n{\"build\":\"a\"}\n{\"first\":7}\n"

func written(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "run")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// A file that is torn in any line becomes whole again.
func TestAJournalHasFormat1(t *testing.T) {
	for _, cut := range []int{0, 5, len(head), len(head) + 5, len(whole) - 2, len(whole)} {
		path, measured := written(t, whole[:cut]), false
		f, err := Open(path, nil, map[string]any{"build": "a"})
		require.NoError(t, err)
		got, err := Once(f, "first", func() (int, error) { measured = true; return 7, nil })
		require.NoError(t, err)
		require.Equal(t, 7, got)
		require.Equal(t, cut < len(whole), measured)
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, whole, string(text))
	}
}

func TestARefusedFileStaysAsItIs(t *testing.T) {
	for text, want := range map[string]string{
		head + "\n{\"size\":\"1\"}\n{": `size "1", and this run has "2"`,
		"notes":                        "format 1", head + "\n{\n": "run:2: ",
	} {
		path := written(t, text)
		_, err := Open(path, nil, map[string]any{"build": "b", "size": 2})
		require.ErrorContains(t, err, want)
		after, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, text, string(after))
	}
}

func TestAFailureToSaveCanSpareTheRun(t *testing.T) {
	path, settings := filepath.Join(t.TempDir(), "missing", "run"), map[string]any{"build": "a"}
	_, err := Open(path, nil, settings)
	require.ErrorIs(t, err, os.ErrNotExist)

	var told []error
	f, err := Open(path, func(err error) { told = append(told, err) }, settings)
	require.NoError(t, err)
	got, err := Once(f, "first", func() (int, error) { return 7, nil })
	require.NoError(t, err)
	require.Equal(t, 7, got)
	require.Len(t, told, 1)
	require.ErrorIs(t, told[0], os.ErrNotExist)
}

func eight() (int, error) { return 8, nil }

func TestAnotherBuildOrComputerOnlyReads(t *testing.T) {
	for _, name := range []string{"build", "computer"} {
		text := strings.Replace(whole, "build", name, 1)
		path := written(t, text)
		f, err := Open(path, nil, map[string]any{"a later setting": 1, name: "b"})
		require.NoError(t, err)
		got, err := Once(f, "first", eight)
		require.NoError(t, err)
		require.Equal(t, 7, got)
		_, err = Once[int](f, "second", nil)
		require.ErrorContains(t, err, name+` "a", and this run has "b"`)
		f.Close()
		after, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Equal(t, text, string(after))
	}
}

// goesOn adds a result to a journal, and expects it after a new Open.
func goesOn(t *testing.T, f *File) {
	t.Helper()
	want, err := Once(f, "second", func() (any, error) { return "new", nil })
	f.Close()
	require.NoError(t, err)
	f, err = Open(f.path, nil, nil)
	require.NoError(t, err)
	defer f.Close()
	got, _, err := Saved[any](f, "second")
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestAnEditorMayChangeTheEndsOfLines(t *testing.T) {
	for _, end := range []string{"\r\n", "\n\n", " \r\n\t\r\n"} {
		edited := strings.ReplaceAll(whole, "\n", end)
		for _, text := range []string{
			edited, end + edited, strings.TrimSpace(edited), edited + `{"sec`, "\ufeff" + edited,
		} {
			f, err := Open(written(t, text), nil, map[string]any{"build": "a"})
			require.NoError(t, err)
			got, err := Once(f, "first", eight)
			require.NoError(t, err)
			require.Equal(t, 7, got)
			goesOn(t, f)
		}
	}
}

func TestARedrawWaitsForAnother(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, err := Open(written(t, whole), nil, nil)
		require.NoError(t, err)
		time.AfterFunc(redrawTime/2, first.Close)
		second, err := Open(first.path, nil, nil)
		require.NoError(t, err)
		second.Close()
	})
}

func TestASecondRunIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		path := filepath.Join(t.TempDir(), "run")
		first, err := Open(path, nil, map[string]any{"build": "a"})
		require.NoError(t, err)
		for range 2 {
			_, err = Open(path, nil, map[string]any{"build": "a"})
			require.ErrorContains(t, err, "in use by another run")
		}
		goesOn(t, first)
	})
}

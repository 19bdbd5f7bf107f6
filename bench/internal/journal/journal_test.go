package journal

import (
	"os"
	"path/filepath"
	"testing"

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
	for _, cut := range []int{0, 5, len(head), len(head) + 5, len(whole) - 1, len(whole)} {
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
		whole + "{": `build "a", and this run has "b"`, "notes": "format 1", head + "{\n": "run:2: ",
	} {
		path := written(t, text)
		_, err := Open(path, nil, map[string]any{"build": "b"})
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

package output_test

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/output"
)

func read(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	require.NoError(t, err)
	return string(content)
}

func write(t *testing.T, name, content string) {
	t.Helper()
	require.NoError(t, output.WriteBytes(name, output.Public, []byte(content)))
}

func begin(t *testing.T, name, content string) *output.File {
	t.Helper()
	f, err := output.Begin(name, output.Private)
	require.NoError(t, err)
	t.Cleanup(f.Discard)
	_, err = io.WriteString(f, content)
	require.NoError(t, err)
	return f
}

// files lists the working directory.
func files(t *testing.T) []string {
	t.Helper()
	all, err := filepath.Glob("*")
	require.NoError(t, err)
	return all
}

func TestOU1TwoWriters(t *testing.T) {
	t.Chdir(t.TempDir())
	name := strings.Repeat("é", 127) // The longest name.
	write(t, name, "old")
	first, second, third := begin(t, name, "first"), begin(t, name, "second"), begin(t, name, "thi")
	require.Equal(t, "old", read(t, name))
	require.NoError(t, first.Keep())
	require.Equal(t, "first", read(t, name))
	require.NoError(t, second.Keep())
	third.Discard()
	require.Equal(t, "second", read(t, name))
	require.Equal(t, []string{name}, files(t))
}

func TestOU1AFailureChangesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "a", "old")
	require.ErrorIs(t, output.Write("a", output.Public, func(w io.Writer) error {
		_, err := io.WriteString(w, "half")
		require.NoError(t, err)
		return io.ErrUnexpectedEOF
	}), io.ErrUnexpectedEOF)
	next := output.Content{Bytes: []byte("new"), Mode: output.Public}
	require.EqualError(t, output.WriteAll(map[string]output.Content{"a": next, "none/b": next}),
		"open none/b: no such file or directory")
	next.New = true
	require.ErrorIs(t, output.WriteAll(map[string]output.Content{"a": next}), fs.ErrExist)
	for _, name := range []string{".", "./", "new/"} {
		require.ErrorContains(t, output.Write(name, output.Public, nil), "is a directory")
	}
	require.Equal(t, "old", read(t, "a"))
	require.Equal(t, []string{"a"}, files(t))
}

func TestOU2LinksStay(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.MkdirAll("disk/deep", 0o700))
	for link, to := range map[string]string{
		"folder": "disk/deep", "one": "folder/../two", "disk/two": "file", "loop": "loop",
	} {
		require.NoError(t, os.Symlink(to, link))
	}
	for _, content := range []string{"made", "replaced"} {
		write(t, "one", content)
		require.Equal(t, content, read(t, "disk/file"))
		require.Equal(t, content, read(t, "one"))
	}
	require.ErrorContains(t, output.Write("loop", output.Public, nil), "too many levels")
}

func TestOU3APipeStaysAPipe(t *testing.T) {
	pipe := filepath.Join(t.TempDir(), "pipe")
	require.NoError(t, syscall.Mkfifo(pipe, 0o600))
	reader, err := os.OpenFile(pipe, os.O_RDWR, 0)
	require.NoError(t, err)
	defer reader.Close()
	write(t, pipe, "text")
	text := make([]byte, 4)
	_, err = io.ReadFull(reader, text)
	require.NoError(t, err)
	require.Equal(t, "text", string(text))
}

// The link is what /dev/stdout is after "> redirected".
func TestOU3ADescriptorGoesOnAtItsOffset(t *testing.T) {
	t.Chdir(t.TempDir())
	out, err := os.Create("redirected")
	require.NoError(t, err)
	defer out.Close()
	require.NoError(t, os.Symlink(fmt.Sprint("/dev/fd/", out.Fd()), "stdout"))
	_, err = out.WriteString("before ")
	require.NoError(t, err)
	write(t, "stdout", "text")
	_, err = out.WriteString(" after")
	require.NoError(t, err)
	require.Equal(t, "before text after", read(t, "redirected"))
	require.True(t, output.StandsFor("stdout", out))
	require.False(t, output.StandsFor("redirected", out))
}

func TestOU4Permissions(t *testing.T) {
	t.Chdir(t.TempDir())
	defer syscall.Umask(syscall.Umask(0o022))
	mode := func(name string) fs.FileMode {
		info, err := os.Stat(name)
		require.NoError(t, err)
		return info.Mode()
	}
	f := begin(t, "a", "secret")
	require.EqualValues(t, 0o600, mode(files(t)[0]), "from the first byte on")
	require.NoError(t, f.Keep())
	write(t, "a", "again")
	require.EqualValues(t, 0o600, mode("a"))
	write(t, "b", "public")
	require.EqualValues(t, 0o644, mode("b"))
}

func TestRemoveAbandoned(t *testing.T) {
	t.Chdir(t.TempDir())
	killed, other := begin(t, "a", "killed"), begin(t, "a-2", "other")
	for _, name := range files(t) {
		require.NoError(t, os.Chtimes(name, time.Time{}, time.Now().Add(-2*time.Hour)))
	}
	running := begin(t, "a", "running")
	output.RemoveAbandoned("a", time.Hour)
	require.NoError(t, running.Keep())
	require.NoError(t, other.Keep())
	require.Error(t, killed.Keep())
	require.Equal(t, "running", read(t, "a"))
}

// The directory 0555 refuses the temporary file. The sticky one refuses the rename, if the file is root's.
func TestOU5AFileThatCannotBeReplaced(t *testing.T) {
	for _, mode := range []fs.FileMode{0o555, os.ModeSticky | 0o777} {
		t.Run(mode.String(), func(t *testing.T) {
			t.Chdir(t.TempDir())
			write(t, "a", "old and long")
			require.NoError(t, os.Chmod("a", 0o666))
			require.NoError(t, os.Chmod(".", mode))
			defer func() { require.NoError(t, os.Chmod(".", 0o700)) }()
			if os.Geteuid() == 0 { // Permissions do not hold for root.
				require.NoError(t, syscall.Seteuid(4711))
				defer func() { require.NoError(t, syscall.Seteuid(0)) }()
			}
			next := output.Content{Bytes: []byte("new"), Mode: output.Public}
			require.Error(t, output.WriteAll(map[string]output.Content{"a": next, "none/b": next}))
			require.Equal(t, "old and long", read(t, "a"))
			write(t, "a", "new")
			require.Equal(t, "new", read(t, "a"))
			require.Equal(t, []string{"a"}, files(t))
			if mode == 0o555 {
				require.ErrorIs(t, output.WriteBytes("a", output.Private, nil), fs.ErrPermission)
				require.ErrorIs(t, output.WriteBytes("b", output.Public, nil), fs.ErrPermission)
			}
		})
	}
}

func TestAFileThatIsSetAsideLeavesTheOlderOne(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "a.csv")
	write(t, name, "old")
	f := begin(t, name, "half")
	aside, err := f.SetAside()
	require.NoError(t, err)
	f.Discard()
	require.Equal(t, "old", read(t, name))
	require.Equal(t, "half", read(t, aside))
	require.True(t, strings.HasPrefix(aside, name+"-"), aside)
}

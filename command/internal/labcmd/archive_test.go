package labcmd

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// zipped packs pairs of a name and a content. A content that begins with "->" is the target of a link.
func zipped(t *testing.T, pairs ...string) string {
	t.Helper()
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for ; len(pairs) > 0; pairs = pairs[2:] {
		h := &zip.FileHeader{Name: pairs[0], Method: zip.Deflate}
		content, link := strings.CutPrefix(pairs[1], "->")
		if link {
			h.SetMode(fs.ModeSymlink | 0o777)
		}
		w, err := z.CreateHeader(h)
		require.NoError(t, err)
		_, err = w.Write([]byte(content))
		require.NoError(t, err)
	}
	require.NoError(t, z.Close())
	return b.String()
}

// unpacked lists the files that an archive gives. It demands that none lies beside their folder.
func unpacked(t *testing.T, archive string, most size) (names []string, err error) {
	t.Helper()
	around := t.TempDir()
	path, dir := filepath.Join(around, "a.zip"), filepath.Join(around, "in")
	require.NoError(t, os.WriteFile(path, []byte(archive), 0o600))
	require.NoError(t, os.Mkdir(dir, 0o700))
	_, err = unpack(t.Context(), path, dir, most)
	beside, _ := filepath.Glob(filepath.Join(around, "*"))
	assert.Equal(t, []string{path, dir}, beside)
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && !e.IsDir() {
			names = append(names, name)
		}
		return err
	}))
	return names, err
}

func TestAnArchiveAtItsLimits(t *testing.T) {
	deepest := strings.Repeat("d/", mostLevels-1) + "f"
	archive := zipped(t, deepest, "12345", `d\w`, "678", "./d/", "", "d/..x", "", "d/l", "->w",
		"__MACOSX/d/._w", "litter")
	most := size{mostLevels + 3, 9}
	names, err := unpacked(t, archive, most)
	require.NoError(t, err)
	assert.Equal(t, []string{"d/..x", deepest, "d/l", "d/w"}, names)
	for _, less := range []size{{most.files - 1, most.bytes}, {most.files, most.bytes - 1}} {
		names, err = unpacked(t, archive, less)
		require.ErrorContains(t, err, "too large")
		assert.Empty(t, names)
	}
	names, err = unpacked(t, zipped(t, "d/"+deepest, ""), most)
	require.ErrorContains(t, err, "too deep")
	assert.Empty(t, names)
}

func TestBadArchives(t *testing.T) {
	whole := zipped(t, "a", "12345")
	index := strings.Index(whole, "PK\x01\x02")
	patched := func(at int, b string) string { return whole[:index+at] + b + whole[index+at+1:] }
	for _, c := range [][2]string{
		{zipped(t, "../x", ""), "outside"},
		{zipped(t, "a/../../x", ""), "outside"},
		{zipped(t, `..\x`, ""), "outside"},
		{zipped(t, filepath.Join(t.TempDir(), "x"), ""), "outside"},
		{zipped(t, `C:\x`, ""), "outside"},
		{zipped(t, "up", "->..", "up/x", ""), "escapes"},
		{zipped(t, "x", "->../x", "x", "text"), "exists"},
		{zipped(t, "a", "one", "a", "two"), "exists"},
		{whole[:len(whole)-30], "expected a whole zip file"},
		{"", "expected a whole zip file"},
		{patched(8, "\x09"), "encrypted"},
		{patched(16, "?"), "checksum"},
		{patched(24, "\x01"), "not a valid"}, // It declares 1 byte.
	} {
		_, err := unpacked(t, c[0], size{10, 10})
		assert.ErrorContains(t, err, c[1])
	}
}

func TestTheIndexIsRationed(t *testing.T) {
	r := &rationed{strings.NewReader("1234"), 4}
	_, err := r.ReadAt(make([]byte, 4), 0)
	require.NoError(t, err)
	_, err = r.ReadAt(make([]byte, 1), 0)
	assert.ErrorContains(t, err, "list of names")
}

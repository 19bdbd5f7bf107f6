package page

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// siteAt is a small site that opens on a fragment.
func siteAt(start string) Site {
	return Site{
		Engine: Engine{
			Wasm: []byte("\x00asm"), Chapters: []byte("small"), Exec: []byte("load() // A comment ends it."),
			notices: []byte("licences"),
		},
		Content: teach.Content{Start: start},
		Extra:   map[string][]byte{"notes.html": []byte("notes")},
	}
}

var siteFiles = []string{
	"NOTICES.txt", "chapters.js", "chapters.wasm.js", "content.js", "engine.js", "index.html", "notes.html",
	"page.css", "page.js", "paxon.wasm.js",
}

func names(t *testing.T, dir string) (all []string) {
	t.Helper()
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	for _, e := range entries {
		all = append(all, e.Name())
	}
	return all
}

func textOf(t *testing.T, dir, name string) string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	return string(data)
}

func TestFolderHasTheEngine(t *testing.T) {
	dir, site := filepath.Join(t.TempDir(), "course", "week 1")+"/", siteAt("a")
	require.NoError(t, site.Write(dir))
	require.Equal(t, siteFiles, names(t, dir))
	require.Equal(t, "globalThis.paxonContent = {\"start\":\"a\"};\n", textOf(t, dir, "content.js"))

	require.Contains(t, textOf(t, dir, "chapters.js"), `"name":"one-server"`)

	script := regexp.MustCompile(`\(\) {\n(.*)\n}, chapters: "chapters.wasm", watch: false, packed: {}};`).
		FindStringSubmatch(textOf(t, dir, engineFile))
	require.NotNil(t, script)
	release := fstest.MapFS{"released/wasm_exec.js": {Data: []byte(script[1])}}
	release["released/"+noticesFile] = &fstest.MapFile{Data: []byte(textOf(t, dir, noticesFile))}
	for _, name := range []string{wasmFile, chaptersFile} {
		text := regexp.MustCompile(`^paxonEngine.packed\["` + name + `"\] = "(.*)";`).
			FindStringSubmatch(textOf(t, dir, name+".js"))
		require.NotNil(t, text)
		packed, err := base64.StdEncoding.DecodeString(text[1])
		require.NoError(t, err)
		release["released/"+name+".gz"] = &fstest.MapFile{Data: packed}
	}
	e, err := builtIn(release)
	require.NoError(t, err)
	require.Equal(t, site.Engine, e)
}

func TestFolderIsWrittenAgain(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, siteAt("first").Write("."))
	require.NoError(t, os.Mkdir(".git", 0o755))
	require.NoError(t, siteAt("second").Write("."))
	require.Equal(t, append([]string{".git"}, siteFiles...), names(t, "."))
	require.Contains(t, textOf(t, ".", "content.js"), "second")
}

func TestOtherFolderIsRefused(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile(engineFile, []byte("mine"), 0o600))
	require.ErrorContains(t, siteAt("").Write("."), "has other files, such as engine.js: expected")
	require.ErrorContains(t, siteAt("").Write(engineFile), "not a directory: expected")
	require.Equal(t, "mine", textOf(t, ".", engineFile))
}

func TestFailureChangesNoFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, siteAt("first").Write("old"))
	failing := siteAt("second")
	failing.Extra["missing/file"] = nil
	require.ErrorIs(t, failing.Write("old"), os.ErrNotExist)
	require.ErrorIs(t, failing.Write("new"), os.ErrNotExist)
	require.Equal(t, []string{"old"}, names(t, "."))
	require.Equal(t, siteFiles, names(t, "old"))
	require.Contains(t, textOf(t, "old", "content.js"), "first")
}

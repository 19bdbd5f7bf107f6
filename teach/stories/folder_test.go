package stories_test

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"unicode/utf16"

	"paxon/teach"
	"paxon/teach/stories"
)

// folder takes names and texts in turn.
func folder(files ...string) fstest.MapFS {
	f := fstest.MapFS{}
	for n := 0; n < len(files); n += 2 {
		f[files[n]] = &fstest.MapFile{Data: []byte(files[n+1])}
	}
	return f
}

func readOne(t *testing.T, f fstest.MapFS) teach.Story {
	t.Helper()
	read, err := stories.Read(f)
	if err != nil || len(read) != 1 {
		t.Fatalf("%d stories, %v: expected one", len(read), err)
	}
	return read[0]
}

func expectError(t *testing.T, err error, part string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), part) {
		t.Errorf("the error is %v: expected one with %q", err, part)
	}
}

// savings are a text as different editors save it.
func savings(text string) map[string]string {
	windows := "\uFEFF" + strings.ReplaceAll(text, "\n", "\r\n")
	var little, big []byte
	for _, unit := range utf16.Encode([]rune(windows)) {
		little, big = binary.LittleEndian.AppendUint16(little, unit), binary.BigEndian.AppendUint16(big, unit)
	}
	return map[string]string{
		"plain": text, "BOM and CRLF": windows, "UTF-16LE": string(little), "UTF-16BE": string(big),
		"empty lines":      "\n\n" + strings.ReplaceAll(text, "\n\n", "\n  \n\n") + "\n\n",
		"no final newline": strings.TrimSpace(text),
	}
}

func TestReadNamesStoriesAfterTheirFolders(t *testing.T) {
	read, err := stories.Read(folder("b/story.md", sample, "a/Story.MD", sample,
		"lecture.yaml", "", "pictures/x.svg", "", ".trash/story.md", ""))
	if err != nil || len(read) != 2 || read[0].Name != "a" || read[1].Name != "b" {
		t.Errorf("%+v, %v: expected a and b", read, err)
	}
}

func TestReadRefusesFiles(t *testing.T) {
	for expected, f := range map[string]fstest.MapFS{
		"there is no story.md":              folder("a/b/story.md", sample),
		"a/story.md has more than 1024 KiB": folder("a/story.md", strings.Repeat("\n", stories.MostBytes+1)),
		"a/story.md: line 2":                folder("a/story.md", "# T\ncaf\xe9\n"),
		"a/schedule.json: ":                 folder("a/story.md", sample, "a/schedule.json", "{"),
	} {
		_, err := stories.Read(f)
		expectError(t, err, expected)
	}
	_, err := stories.Read(os.DirFS(filepath.Join(t.TempDir(), "missing")))
	expectError(t, err, "expected a folder of stories")
}

func lastRun(t *testing.T, s teach.Story) *teach.Run {
	t.Helper()
	scenes, err := teach.Library{}.Stage(s)
	if err != nil {
		t.Fatal(err)
	}
	return scenes[len(scenes)-1].Run
}

package benchcmd

import (
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/bench"
)

func cacheIn(t *testing.T, dir string) {
	t.Helper()
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, dir)
	}
}

func TestOnlyAJournalWithARepetitionIsKept(t *testing.T) {
	cacheIn(t, t.TempDir())
	for text, kept := range map[string]bool{`{"build":"a"}`: false, `{"first":{"repetition":{}}}`: true} {
		var o Options
		var notes strings.Builder
		done := o.keepJournal(&notes)
		require.NoError(t, os.WriteFile(o.Bench.Resume, []byte(text), 0o600))
		done(os.ErrClosed)
		_, err := os.Stat(o.Bench.Resume)
		require.Equal(t, kept, err == nil)
		require.Equal(t, kept, strings.Contains(notes.String(), filepath.Base(o.Bench.Resume)))
	}
}

func TestOnlyOldJournalsExpire(t *testing.T) {
	cacheIn(t, t.TempDir())
	aged := func(age time.Duration, suffix string) string {
		path, err := newJournal()
		require.NoError(t, err)
		require.NoError(t, os.Rename(path, path+suffix))
		require.NoError(t, os.Chtimes(path+suffix, time.Time{}, time.Now().Add(-age)))
		return path + suffix
	}
	old, young, users := aged(2*journalLife, ""), aged(journalLife/2, ""), aged(2*journalLife, ".mine")
	aged(0, "")
	require.NoFileExists(t, old)
	require.FileExists(t, young)
	require.FileExists(t, users)
}

func TestAnUnwritableCacheOnlyWarns(t *testing.T) {
	cacheIn(t, os.DevNull)
	var o Options
	var notes strings.Builder
	o.keepJournal(&notes)(nil)
	require.Empty(t, o.Bench.Resume)
	require.Contains(t, notes.String(), "warning: the repetitions are not saved")
}

func TestARedrawSaysThatNothingWasMeasured(t *testing.T) {
	var o Options
	o.Bench.Resume = filepath.Join(t.TempDir(), "run")
	for i, text := range []string{"one", "one two", "one two"} {
		var notes strings.Builder
		done := o.keepJournal(&notes)
		require.NoError(t, os.WriteFile(o.Bench.Resume, []byte(text), 0o600))
		done(nil)
		require.Equal(t, i == 2, strings.Contains(notes.String(), "nothing was measured"))
	}
}

func TestARedrawNeedsNoProgramOfOtherSystems(t *testing.T) {
	var o Options
	o.PeersProgram, o.Bench.Resume = filepath.Join(t.TempDir(), "gone"), filepath.Join(t.TempDir(), "run")
	_, err := o.peerSystems(t.Context(), io.Discard)
	require.ErrorContains(t, err, "--peers-program")
	require.NoFileExists(t, o.Bench.Resume)

	want := []bench.SystemInfo{{Name: "etcd", Title: "etcd/raft"}}
	line, err := json.Marshal(bench.Conditions{Others: &bench.Others{Systems: want}})
	require.NoError(t, err)
	text := `{"paxonBenchFormat":1}` + "\n" + `{"conditions":` + string(line) + "}\n"
	require.NoError(t, os.WriteFile(o.Bench.Resume, []byte(text), 0o600))
	got, err := o.peerSystems(t.Context(), io.Discard)
	require.NoError(t, err)
	require.Equal(t, want, got)
}

//go:build unix

package memory

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/process"
)

func layout() Layout {
	return Layout{Cluster: "c", Content: "test 1", Processes: []process.ID{1, 2, 5}, Segments: 3, Size: 4096}
}

func formatted(t testing.TB, l Layout) string {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "memory")
	require.NoError(t, Format(dir, l))
	return dir
}

func config(dir string, l Layout, p process.ID) Config {
	return Config{Dir: dir, Cluster: l.Cluster, Content: l.Content, Processes: l.Processes, Process: p}
}

func open(t testing.TB, dir string, l Layout, p process.ID) *Set {
	t.Helper()
	s, err := Open(config(dir, l, p))
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, s.Close()) })
	return s
}

func TestProcessesShareWordsBytesAndPermission(t *testing.T) {
	dir := formatted(t, layout())
	a, b := open(t, dir, layout(), 1), open(t, dir, layout(), 5)
	assert.Equal(t, a.Name(), b.Name())
	assert.Equal(t, layout(), b.Layout())
	a.Segment(1).Word(4088).Store(7)
	copy(a.Segment(1).Bytes(0, 5), "hello")
	assert.EqualValues(t, 7, b.Segment(1).Word(4088).Load())
	assert.Equal(t, "hello", string(b.Segment(1).Bytes(0, 5)))
	assert.Zero(t, b.Segment(0).Word(4088).Load())
	assert.EqualValues(t, 4, a.Segment(2).Revoke(4))
	assert.EqualValues(t, 4, b.Segment(2).Revoke(3))
	assert.Zero(t, b.Segment(1).Permission())
	assert.Panics(t, func() { a.Segment(0).Word(4) })
	assert.Panics(t, func() { a.Segment(0).Word(4096) })
}

func TestCardCompletesInPollAndReportsLateWrites(t *testing.T) {
	dir, notified := formatted(t, layout()), 0
	a := NewCard(open(t, dir, layout(), 1), func() { notified++ })
	b := NewCard(open(t, dir, layout(), 2), nil)
	var permissions []uint64
	note := func(p uint64) { permissions = append(permissions, p) }
	a.Revoke(0, 1, note)
	a.Write(0, 0, []byte("in time."), 1, note)
	b.Revoke(0, 2, func(uint64) {})
	a.Write(0, 8, []byte("late, but landed"), 1, note)
	assert.Empty(t, permissions)
	assert.Equal(t, 3, a.Poll())
	assert.Equal(t, []uint64{1, 1, 2}, permissions)
	assert.Equal(t, 1, notified)

	got, read := make([]byte, 24), ""
	b.Read(0, 0, got, func() { read = string(got) })
	b.Poll()
	assert.Equal(t, "in time.late, but landed", read)
}

func TestOpenRefuses(t *testing.T) {
	other := formatted(t, layout())
	rewrite := func(dir string, change func(h *header)) {
		for number := 1; number <= 3; number++ {
			s, err := openSegment(segmentPath(dir, number))
			require.NoError(t, err)
			change(&s.header)
			require.NoError(t, unmap(s.mapped))
			require.NoError(t, writeEmpty(s.path, s.header))
		}
	}
	for expected, spoil := range map[string]func(c *Config){
		"has no segments":              func(c *Config) { c.Dir += "-other" },
		"has cluster c, expected d":    func(c *Config) { c.Cluster = "d" },
		"has content test 1, expected": func(c *Config) { c.Content = "test 2" },
		"has processes [p1 p2 p5]":     func(c *Config) { c.Processes = []process.ID{1, 2} },
		"p3 is none of":                func(c *Config) { c.Process = 3 },
		"has format 2, expected 1":     func(c *Config) { rewrite(c.Dir, func(h *header) { h.Format = 2 }) },
		"a restart of the machine":     func(c *Config) { rewrite(c.Dir, func(h *header) { h.Boot = "0" }) },
		"segment2 has name": func(c *Config) {
			require.NoError(t, os.Rename(segmentPath(other, 2), segmentPath(c.Dir, 2)))
		},
		"segment2 has number 3": func(c *Config) {
			require.NoError(t, os.Rename(segmentPath(c.Dir, 3), segmentPath(c.Dir, 2)))
		},
		"1 of 3 segments are left": func(c *Config) {
			require.NoError(t, os.Remove(segmentPath(c.Dir, 1)))
			require.NoError(t, os.Truncate(segmentPath(c.Dir, 2), 5000))
		},
	} {
		c := config(formatted(t, layout()), layout(), 1)
		spoil(&c)
		_, err := Open(c)
		assert.ErrorContains(t, err, expected)
	}
}

func TestOneProcessOfAnID(t *testing.T) {
	dir := formatted(t, layout())
	first := open(t, dir, layout(), 1)
	_, err := Open(config(dir, layout(), 1))
	require.ErrorIs(t, err, durable.ErrLocked)
	require.NoError(t, first.Close())
	open(t, dir, layout(), 1)
}

func TestFormatRefuses(t *testing.T) {
	dir := formatted(t, layout())
	require.NoError(t, os.Remove(segmentPath(dir, 1)))
	require.ErrorAs(t, Format(dir, layout()), new(*FormattedError))
	for expected, spoil := range map[string]func(l *Layout){
		"0 segments":            func(l *Layout) { l.Segments = 0 },
		"segments of 12 bytes":  func(l *Layout) { l.Size = 12 },
		"the processes [p1 p1]": func(l *Layout) { l.Processes = []process.ID{1, 1} },
		"shorten the cluster":   func(l *Layout) { l.Cluster = string(make([]byte, 1000)) },
	} {
		l, dir := layout(), t.TempDir()
		spoil(&l)
		require.ErrorContains(t, Format(dir, l), expected)
		_, err := Open(config(dir, layout(), 1))
		assert.ErrorAs(t, err, new(*UnformattedError))
	}
}

func TestLostSegmentNeverAnswers(t *testing.T) {
	dir := formatted(t, layout())
	before := open(t, dir, layout(), 1)
	require.NoError(t, os.Remove(segmentPath(dir, 1)))
	after := open(t, dir, layout(), 2)
	for _, s := range []*Set{before, after} {
		require.ErrorIs(t, s.Status()[0].Err, os.ErrNotExist)
		assert.Equal(t, Status{Path: segmentPath(dir, 2)}, s.Status()[1])
	}
	card := NewCard(after, nil)
	card.Read(0, 0, make([]byte, 8), func() {})
	card.Write(0, 0, make([]byte, 8), 0, func(uint64) {})
	card.Revoke(0, 1, func(uint64) {})
	assert.Zero(t, card.Poll())
}

func FuzzHeader(f *testing.F) {
	line, err := header{Format: formatVersion, Layout: layout(), Number: 1}.encode()
	require.NoError(f, err)
	f.Add(line)
	f.Fuzz(func(t *testing.T, beginning []byte) {
		if h, err := parseHeader("segment", beginning); err == nil {
			assert.NoError(t, h.check())
			assert.Equal(t, formatVersion, h.Format)
		}
	})
}

func TestFormatFollowsNoLink(t *testing.T) {
	dir, other := t.TempDir(), filepath.Join(t.TempDir(), "other")
	require.NoError(t, os.Symlink(other, filepath.Join(dir, formatLock)))
	require.ErrorContains(t, Format(dir, layout()), "format.lock is a link")
	require.NoError(t, os.Rename(filepath.Join(dir, formatLock), filepath.Join(dir, "segment1.new")))
	require.NoError(t, Format(dir, layout()))
	require.NoFileExists(t, other)
	open(t, dir, layout(), 1)
}

func TestRootFormatsForAnotherUser(t *testing.T) {
	above, user := t.TempDir(), cmp.Or(os.Geteuid(), 4711)
	dir, link := filepath.Join(above, "memory"), filepath.Join(t.TempDir(), "link")
	require.NoError(t, os.Mkdir(dir, 0o700))
	require.NoError(t, os.Chown(dir, user, -1))
	require.NoError(t, os.Symlink(dir, link))
	// Unless root runs the test, the temporary directory is itself a folder that anybody could have made.
	require.NoError(t, claim(dir, 0, os.Geteuid()))
	require.NoError(t, Format(dir, layout()))
	require.ErrorContains(t, claim(dir, user+1, user), "belongs to user")

	require.NoError(t, os.Chmod(above, os.ModeSticky|0o777)) // It is like /dev/shm.
	for _, path := range []string{dir, link, filepath.Join(link, "new")} {
		require.ErrorContains(t, claim(path, 0, 0), "sudo -u USER")
		require.NoError(t, claim(path, 0, user))
	}
}

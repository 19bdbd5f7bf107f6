package backup_test

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"

	"paxon/machine/image"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

func fixture(t testing.TB, kind backup.Kind) []byte {
	t.Helper()
	b, err := os.ReadFile("testdata/format1/" + string(kind) + ".backup")
	require.NoError(t, err)
	return b
}

// sealed returns an image with right checksums around any head and body.
func sealed(t testing.TB, head, body []byte) *bytes.Buffer {
	t.Helper()
	var b bytes.Buffer
	_, err := image.Write(&b, "old", 1, head, func(w io.Writer) error {
		_, err := w.Write(body)
		return err
	})
	require.NoError(t, err)
	return &b
}

func head(t testing.TB, kind backup.Kind, change func(*backup.Header)) []byte {
	t.Helper()
	h := backup.Header{Kind: kind, Source: backup.Quorum, First: 1, Decided: 2, Next: 2}
	h.Format, h.ID = backup.Format, "0123456789ab"
	change(&h)
	b, err := json.Marshal(h)
	require.NoError(t, err)
	return b
}

func TestFormat1OfAHistory(t *testing.T) {
	var batches []string
	file := bytes.NewReader(fixture(t, backup.Broadcast))
	s, err := backup.Read(t.Context(), file, func(r *backup.Reader) error {
		for batch, err := range r.Batches() {
			require.NoError(t, err)
			batches = append(batches, tob.Describe(batch))
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, []string{`["one"]`, "[]", `["two" "three"]`}, batches)
	require.Equal(t, []register.Instance{7, 9, 10}, []register.Instance{s.First, s.Decided, s.Next})
	require.Equal(t, []any{"demo", backup.Directory, uint64(3)}, []any{s.Cluster, s.Source, s.Entries})
}

func TestFormat1OfAStore(t *testing.T) {
	var items []backup.Item
	file := bytes.NewReader(fixture(t, backup.Store))
	s, err := backup.Read(t.Context(), file, func(r *backup.Reader) error {
		for item, err := range r.Items() {
			require.NoError(t, err)
			items = append(items, item)
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, []backup.Item{{"colour", 300, []byte("\x01green")}, {"", 1, []byte("\x01")}}, items)
	require.True(t, s.Snapshot)
}

func TestEveryCutAndFlipIsRefused(t *testing.T) {
	whole := fixture(t, backup.Broadcast)
	for i := range whole {
		flipped := slices.Clone(whole)
		flipped[i] ^= 1
		for _, damaged := range [][]byte{whole[:i], flipped} {
			_, err := backup.Verify(t.Context(), bytes.NewReader(damaged))
			require.ErrorAs(t, err, new(*backup.InvalidError), "byte %d", i)
			require.ErrorContains(t, err, "cut or damaged, or no backup: from byte")
		}
	}
}

func TestMistakesInsideOfRightChecksums(t *testing.T) {
	same := func(*backup.Header) {}
	late := func(h *backup.Header) { h.First = 3 }
	whole := bytes.NewReader(fixture(t, backup.Store))
	for want, r := range map[string]io.Reader{
		"state machine":     sealed(t, []byte{1}, nil),
		"it has format 4":   sealed(t, head(t, backup.Store, func(h *backup.Header) { h.Format = 4 }), nil),
		`id "x"`:            sealed(t, head(t, backup.Store, func(h *backup.Header) { h.ID = "x" }), nil),
		`kind "queue"`:      sealed(t, head(t, "queue", same), nil),
		"in this order":     sealed(t, head(t, backup.Broadcast, late), nil),
		"it has 0 batches":  sealed(t, head(t, backup.Broadcast, same), nil),
		"it has 2 batches":  sealed(t, head(t, backup.Broadcast, same), []byte{0, 0}),
		"1 is no batch":     sealed(t, head(t, backup.Broadcast, same), []byte{1, 7}),
		"1 ends before":     sealed(t, head(t, backup.Broadcast, same), []byte{9, 7}),
		"1 has no length":   sealed(t, head(t, backup.Broadcast, same), []byte{0xff, 0xff, 0xff, 0x7f}),
		"1 is no item":      sealed(t, head(t, backup.Store, same), []byte{3, 1, 2, 'k'}),
		"more bytes follow": io.MultiReader(whole, strings.NewReader("\n")),
	} {
		_, err := backup.Verify(t.Context(), r)
		require.ErrorAs(t, err, new(*backup.InvalidError), want)
		require.ErrorContains(t, err, want)
	}
}

func TestRecordsSpanBlocks(t *testing.T) {
	var b bytes.Buffer
	item := backup.Item{"large", 1, bytes.Repeat([]byte("v"), 700<<10)}
	header := backup.Header{Kind: backup.Store, Source: backup.Quorum}
	written, err := backup.Write(t.Context(), &b, header, func(w *backup.Writer) error {
		require.NoError(t, w.Item(item))
		return w.Item(item)
	})
	require.NoError(t, err)
	h, whole, err := backup.Peek(t.Context(), bytes.NewReader(b.Bytes()))
	require.NoError(t, err)
	require.Equal(t, written.Header, h)
	read, err := backup.Verify(t.Context(), whole)
	require.NoError(t, err)
	require.Equal(t, []any{uint64(2), int64(b.Len())}, []any{read.Entries, read.Bytes})

	_, err = backup.Verify(t.Context(), bytes.NewReader(b.Bytes()[:b.Len()-100]))
	require.ErrorContains(t, err, "an early end")
	failing := io.MultiReader(io.LimitReader(&b, 1<<20+100), iotest.ErrReader(os.ErrClosed))
	_, err = backup.Verify(t.Context(), failing)
	require.ErrorIs(t, err, os.ErrClosed, "a failure of the input is no damage")
}

func TestNames(t *testing.T) {
	h := backup.Header{Kind: backup.Store, ID: "0123456789ab"}
	const name = "shop-restored-0123456789ab"
	require.NoError(t, h.Admit(backup.Store, name))
	require.ErrorContains(t, h.Admit(backup.Broadcast, name), "of a store cluster")
	for _, came := range []string{"shop", "shop-restored-ffffffffffff"} {
		require.Equal(t, &backup.NameError{came, name}, h.Admit(backup.Store, came))
	}
	const maxName = 255
	require.Len(t, h.Name(strings.Repeat("n", maxName)), maxName)
}

// FuzzRead seals its input, because checksums would stop almost all of it.
func FuzzRead(f *testing.F) {
	batch := tob.AppendRun(nil, tob.Client{Process: 1}, 1, [][]byte{{1}, {2}})
	f.Add(head(f, backup.Broadcast, func(*backup.Header) {}), append([]byte{byte(len(batch))}, batch...))
	f.Add(head(f, backup.Store, func(*backup.Header) {}), []byte{4, 1, 1, 'k', 'v'})
	f.Add([]byte{}, fixture(f, backup.Store))
	f.Fuzz(func(t *testing.T, head, body []byte) {
		for _, r := range []io.Reader{sealed(t, head, body), bytes.NewReader(body)} {
			if s, err := backup.Verify(t.Context(), r); err == nil {
				require.NoError(t, s.Admit(s.Kind, s.Name("new")))
			}
		}
		if s, err := backup.VerifyImage(t.Context(), sealed(t, head, body)); err == nil {
			require.Equal(t, backup.Machine, s.Kind)
		}
	})
}

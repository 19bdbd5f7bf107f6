package backup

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
	"paxon/register"
	"paxon/tob"
)

func fixture(t testing.TB, kind Kind) []byte {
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

func head(t testing.TB, kind Kind, change func(*Header)) []byte {
	t.Helper()
	h := Header{Kind: kind, Source: Quorum, First: 1, Decided: 2, Next: 2}.stamped()
	change(&h)
	b, err := json.Marshal(h)
	require.NoError(t, err)
	return b
}

func TestFormat1OfAHistory(t *testing.T) {
	var batches []string
	s, err := Read(t.Context(), bytes.NewReader(fixture(t, Broadcast)), func(r *Reader) error {
		for batch, err := range r.Batches() {
			require.NoError(t, err)
			batches = append(batches, tob.Describe(batch))
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, []string{`["one"]`, "[]", `["two" "three"]`}, batches)
	require.Equal(t, []register.Instance{7, 9, 10}, []register.Instance{s.First, s.Decided, s.Next})
	require.Equal(t, []any{"demo", Directory, uint64(3)}, []any{s.Cluster, s.Source, s.Entries})
}

func TestFormat1OfAStore(t *testing.T) {
	var items []Item
	s, err := Read(t.Context(), bytes.NewReader(fixture(t, Store)), func(r *Reader) error {
		for item, err := range r.Items() {
			require.NoError(t, err)
			items = append(items, item)
		}
		return nil
	})
	require.NoError(t, err)
	require.Equal(t, []Item{{"colour", 300, []byte("\x01green")}, {"", 1, []byte("\x01")}}, items)
	require.True(t, s.Snapshot)
}

func TestEveryCutAndFlipIsRefused(t *testing.T) {
	whole := fixture(t, Broadcast)
	for i := range whole {
		flipped := slices.Clone(whole)
		flipped[i] ^= 1
		for _, damaged := range [][]byte{whole[:i], flipped} {
			_, err := Verify(t.Context(), bytes.NewReader(damaged))
			require.ErrorAs(t, err, new(*InvalidError), "byte %d", i)
			require.ErrorContains(t, err, "cut or damaged, or no backup: from byte")
		}
	}
}

func TestMistakesInsideOfRightChecksums(t *testing.T) {
	same := func(*Header) {}
	for want, r := range map[string]io.Reader{
		"state machine":     sealed(t, []byte{1}, nil),
		"it has format 2":   sealed(t, head(t, Store, func(h *Header) { h.Format = 2 }), nil),
		`id "x"`:            sealed(t, head(t, Store, func(h *Header) { h.ID = "x" }), nil),
		`kind "queue"`:      sealed(t, head(t, "queue", same), nil),
		"in this order":     sealed(t, head(t, Broadcast, func(h *Header) { h.First = 3 }), nil),
		"it has 0 batches":  sealed(t, head(t, Broadcast, same), nil),
		"it has 2 batches":  sealed(t, head(t, Broadcast, same), []byte{0, 0}),
		"1 is no batch":     sealed(t, head(t, Broadcast, same), []byte{1, 7}),
		"1 ends before":     sealed(t, head(t, Broadcast, same), []byte{9, 7}),
		"1 has no length":   sealed(t, head(t, Broadcast, same), []byte{0xff, 0xff, 0xff, 0x7f}),
		"1 is no item":      sealed(t, head(t, Store, same), []byte{3, 1, 2, 'k'}),
		"more bytes follow": io.MultiReader(bytes.NewReader(fixture(t, Store)), strings.NewReader("\n")),
	} {
		_, err := Verify(t.Context(), r)
		require.ErrorAs(t, err, new(*InvalidError), want)
		require.ErrorContains(t, err, want)
	}
}

func TestRecordsSpanBlocks(t *testing.T) {
	var b bytes.Buffer
	item := Item{"large", 1, bytes.Repeat([]byte("v"), 700<<10)}
	written, err := Write(t.Context(), &b, Header{Kind: Store, Source: Quorum}, func(w *Writer) error {
		require.NoError(t, w.Item(item))
		return w.Item(item)
	})
	require.NoError(t, err)
	h, whole, err := Peek(t.Context(), bytes.NewReader(b.Bytes()))
	require.NoError(t, err)
	require.Equal(t, written.Header, h)
	read, err := Verify(t.Context(), whole)
	require.NoError(t, err)
	require.Equal(t, []any{uint64(2), int64(b.Len())}, []any{read.Entries, read.Bytes})

	_, err = Verify(t.Context(), bytes.NewReader(b.Bytes()[:b.Len()-100]))
	require.ErrorContains(t, err, "an early end")
	failing := io.MultiReader(io.LimitReader(&b, 1<<20+100), iotest.ErrReader(os.ErrClosed))
	_, err = Verify(t.Context(), failing)
	require.ErrorIs(t, err, os.ErrClosed, "a failure of the input is no damage")
}

func TestNames(t *testing.T) {
	h := Header{Kind: Store, ID: "0123456789ab"}
	const name = "shop-restored-0123456789ab"
	require.NoError(t, h.Admit(Store, name))
	require.ErrorContains(t, h.Admit(Broadcast, name), "of a store cluster")
	for _, came := range []string{"shop", "shop-restored-ffffffffffff"} {
		require.Equal(t, &NameError{came, name}, h.Admit(Store, came))
	}
	require.Len(t, h.Name(strings.Repeat("n", maxName)), maxName)
}

// FuzzRead seals its input, because checksums would stop almost all of it.
func FuzzRead(f *testing.F) {
	batch := tob.AppendRun(nil, tob.Client{Process: 1}, 1, [][]byte{{1}, {2}})
	f.Add(head(f, Broadcast, func(*Header) {}), append([]byte{byte(len(batch))}, batch...))
	f.Add(head(f, Store, func(*Header) {}), []byte{4, 1, 1, 'k', 'v'})
	f.Add([]byte{}, fixture(f, Store))
	f.Fuzz(func(t *testing.T, head, body []byte) {
		for _, r := range []io.Reader{sealed(t, head, body), bytes.NewReader(body)} {
			if s, err := Verify(t.Context(), r); err == nil {
				require.NoError(t, s.Admit(s.Kind, s.Name("new")))
			}
		}
		if s, err := VerifyImage(t.Context(), sealed(t, head, body)); err == nil {
			require.Equal(t, Machine, s.Kind)
		}
	})
}

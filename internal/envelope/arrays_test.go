package envelope

import (
	"bytes"
	"encoding/json"
	"math"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/register"
	"paxon/tob"
)

// encoded is an array as the library encodes it.
func encoded(t testing.TB, values ...any) []byte {
	t.Helper()
	var b bytes.Buffer
	e := msgpack.NewEncoder(&b)
	e.UseCompactInts(true)
	require.NoError(t, e.Encode(values))
	return b.Bytes()
}

// Numbers and lengths on both sides of each change of form have the bytes that the libraries write.
func TestAppendEqualsTheLibraries(t *testing.T) {
	numbers := []uint64{0, 127, 128, 255, 256, 65535, 65536, math.MaxUint32, 1 << 32, math.MaxUint64}
	for _, n := range numbers {
		for _, size := range []int{0, 31, 32, 255, 256, 65535, 65536} {
			text, payload := strings.Repeat("s", size), bytes.Repeat([]byte{0xff}, size)
			at := tob.Position{Instance: register.Instance(n), Offset: uint32(n)}
			require.Equal(t, encoded(t, n, payload), append(AppendMessage(nil, n, size, false), payload...))
			require.Equal(t, encoded(t, n, payload, payload),
				AppendSignature(append(AppendMessage(nil, n, size, true), payload...), payload))
			require.Equal(t, encoded(t, n, text, n, at.Offset), AppendAnswer(nil, n, text, at))
			require.Equal(t, encoded(t, n, at.Offset, text, n, payload),
				append(AppendDelivery(nil, at, text, n, size), payload...))

			name := new(Names).Of(tob.Client{Number: n})
			line, err := json.Marshal(struct {
				Instance uint64 `json:"instance"`
				Offset   uint32 `json:"offset"`
				Client   string `json:"client"`
				Sequence uint64 `json:"sequence"`
				Payload  []byte `json:"payload"`
			}{n, at.Offset, tob.Client{Number: n}.String(), n, payload})
			require.NoError(t, err)
			require.Equal(t, string(line)+"\n", string(AppendLine(nil, at, name, n, payload)))
		}
	}
}

// parsers return the elements of an array, and its length.
var parsers = []func(b []byte) ([]any, int){
	func(b []byte) ([]any, int) {
		sequence, payload, n := ParseMessage(b)
		return []any{sequence, payload}, n
	},
	func(b []byte) ([]any, int) {
		sequence, status, at, n := ParseAnswer(b)
		return []any{sequence, status, uint64(at.Instance), uint64(at.Offset)}, n
	},
	func(b []byte) ([]any, int) {
		at, client, sequence, payload, n := ParseDelivery(b)
		return []any{uint64(at.Instance), uint64(at.Offset), client, sequence, payload}, n
	},
}

func samples(t testing.TB) [][]byte {
	t.Helper()
	return [][]byte{
		encoded(t, 70000, make([]byte, 300)),
		encoded(t, uint64(1<<40), "delivered", 300, 200),
		encoded(t, 1, 0, strings.Repeat("c", 40), 2, []byte{}),
	}
}

func TestParseTakesOnlyWholeArrays(t *testing.T) {
	for i, whole := range samples(t) {
		for cut := range len(whole) {
			_, n := parsers[i](whole[:cut])
			require.Zero(t, n, "%x", whole[:cut])
		}
		_, n := parsers[i](append(whole, whole...))
		require.Equal(t, len(whole), n)
	}
}

// FuzzParse checks that the library reads the same from whatever a Parse function takes.
func FuzzParse(f *testing.F) {
	for _, sample := range samples(f) {
		f.Add(sample)
	}
	f.Add(encoded(f, 1, "delivered", 1, uint64(1<<32)))
	f.Fuzz(func(t *testing.T, b []byte) {
		for _, parse := range parsers {
			elements, n := parse(b)
			if n == 0 {
				continue
			}
			in := bytes.NewReader(b)
			d := msgpack.NewDecoder(in)
			count, err := d.DecodeArrayLen()
			require.NoError(t, err)
			require.Len(t, elements, count)
			for _, element := range elements {
				var want any
				if _, number := element.(uint64); number {
					want, err = d.DecodeUint64()
				} else {
					want, err = d.DecodeBytes()
				}
				require.NoError(t, err)
				require.Equal(t, want, element)
			}
			require.Equal(t, len(b)-in.Len(), n)
		}
	})
}

package wire

import (
	"testing"

	"github.com/stretchr/testify/require"
)

type (
	firstType  struct{ N uint64 }
	secondType struct{ Text string }
	laterType  struct{ Bytes []byte }
	taggedType struct{ On bool }
)

func (taggedType) WireTag() uint16 { return 2000 }

func TestW6AddedTypesChangeNothingElse(t *testing.T) {
	for _, kind := range []Kind{Vmihailenco, Hashicorp} {
		earlier, err := New(kind, firstType{}, secondType{})
		require.NoError(t, err)
		later, err := New(kind, taggedType{}, firstType{}, Added{FirstAdded, laterType{}}, secondType{})
		require.NoError(t, err)
		require.Equal(t, earlier.Fingerprint(), later.Fingerprint())
		require.Len(t, later.Added(), 2)
		for _, c := range []struct {
			value any
			bytes string
			added bool
		}{
			{firstType{7}, "\x92\x00\x91\x07", false},
			{secondType{"a"}, "\x92\x01\x91\xa1a", false},
			{laterType{[]byte("a")}, "\x92\xcd\x04\x00\x91\xc4\x01a", true},
			{taggedType{true}, "\x92\xcd\x07\xd0\x91\xc3", true},
		} {
			b, err := later.Append(nil, c.value)
			require.NoError(t, err)
			require.Equal(t, c.bytes, string(b))
			v, err := later.Decode(b)
			require.NoError(t, err)
			require.Equal(t, c.value, v)
			if v, err = earlier.Decode(b); !c.added {
				require.NoError(t, err)
				require.Equal(t, c.value, v)
				continue
			}
			var bad *DecodeError
			require.ErrorAs(t, err, &bad)
			require.True(t, bad.Later)
		}
		for _, damaged := range []string{"\x92\x02\x91\x07", "\x92\xce\x00\x01\x07\xd0\x91\xc3"} {
			_, err := later.Decode([]byte(damaged))
			var bad *DecodeError
			require.ErrorAs(t, err, &bad)
			require.False(t, bad.Later, "no build has this tag")
		}
	}
}

func TestAddedTypesNeedTagsOfTheirOwn(t *testing.T) {
	for reason, types := range map[string][]any{
		"its tag is 5":                           {Added{5, laterType{}}},
		"its tag 2000 is that of wire.laterType": {Added{2000, laterType{}}, taggedType{}},
		"in the list twice":                      {laterType{}, Added{2000, laterType{}}},
		"not a struct":                           {(*taggedType)(nil)},
	} {
		_, err := New(Vmihailenco, types...)
		require.ErrorContains(t, err, reason)
	}
}

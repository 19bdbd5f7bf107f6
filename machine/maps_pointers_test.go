package machine_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
)

// blob writes its bytes by the library.
type blob struct{ bytes []byte }

func (b *blob) EncodeMsgpack(e *msgpack.Encoder) error { return e.EncodeBytes(b.bytes) }
func (b *blob) DecodeMsgpack(d *msgpack.Decoder) error { return d.Decode(&b.bytes) }

// marker is nil in MessagePack, and reads anything.
type marker struct{}

func (*marker) MarshalMsgpack() ([]byte, error) { return msgpack.Marshal(nil) }
func (*marker) UnmarshalMsgpack([]byte) error   { return nil }

// filter writes no bytes if it is on, so its empty form is not its zero value. T decides when it is copied.
type filter[T any] struct {
	on bool
	_  T
}

func (f *filter[T]) UnmarshalText(b []byte) error { f.on = len(b) == 0; return nil }

func (f *filter[T]) MarshalText() ([]byte, error) {
	if f.on {
		return nil, nil
	}
	return []byte("off"), nil
}

// numbers has a text also if it is nil.
type numbers []int

func (n numbers) MarshalText() ([]byte, error)  { return json.Marshal([]int(n)) }
func (n *numbers) UnmarshalText(b []byte) error { return json.Unmarshal(b, (*[]int)(n)) }

func comesBackEverywhere[V any](t *testing.T, p *V) {
	t.Helper()
	type Fields struct{ Set, Unset *V }
	type unnamed struct {
		_msgpack   struct{} `msgpack:",as_array"` //nolint:unused // The library reads its tag.
		Set, Unset *V
	}
	comesBack(t, p)
	comesBack(t, &p)
	comesBack(t, Fields{Set: p})
	comesBack(t, struct{ *Fields }{&Fields{Set: p}})
	comesBack(t, unnamed{Set: p})
	comesBack(t, omitted[*V]{p})
	comesBack(t, []*V{p, nil})
	comesBack(t, map[string][1]*V{"a": {p}})
	keys := valueOf[map[*V]int](t, imageOf(map[*V]int{p: 1}))
	assert.Equal(t, []*V{p}, slices.Collect(maps.Keys(keys)))
}

func TestAPointerToAnEmptyValueComesBack(t *testing.T) {
	inFormat1(t)
	comesBackEverywhere(t, regexp.MustCompile(""))
	comesBackEverywhere(t, &url.URL{})
	comesBackEverywhere(t, &marker{})
	comesBackEverywhere(t, &letters{})
	comesBackEverywhere(t, &filter[int]{on: true})
	comesBackEverywhere(t, &filter[[]int]{on: true})
	comesBack(t, numbers{1}) // From now on, the library skips the methods of a pointer to nil.
	comesBackEverywhere(t, new(numbers))
	assert.Equal(t, &blob{[]byte{}}, valueOf[*blob](t, imageOf(&blob{})))
}

// unset cannot read what it writes.
type unset struct{ n int }

func (unset) MarshalBinary() ([]byte, error) { return nil, nil }
func (*unset) UnmarshalBinary([]byte) error  { return errors.New("no bytes") }

// nullable reads empty bytes as another value.
type nullable struct{ valid bool }

func (n *nullable) DecodeMsgpack(d *msgpack.Decoder) error { n.valid = true; return d.Skip() }

func (n *nullable) EncodeMsgpack(e *msgpack.Encoder) error {
	if n.valid {
		return e.EncodeBytes([]byte{})
	}
	return e.EncodeNil()
}

func TestAPointerThatWouldBeNilFailsTheImage(t *testing.T) {
	inFormat1(t)
	type rule struct{ Limit *unset }
	type null struct{ Valid bool }
	msgpack.Register(null{}, func(e *msgpack.Encoder, _ reflect.Value) error { return e.EncodeNil() }, nil)
	for says, image := range map[string]machine.Image{
		"rule.Limit, a *machine_test.unset: its value is written as nil": imageOf(rule{&unset{}}),

		"a *machine_test.unset: its value":       imageOf(&unset{1}),
		"a *machine_test.nullable: its value":    imageOf(&nullable{}),
		"a *msgpack.RawMessage: its value":       imageOf(&msgpack.RawMessage{0xc0}),
		"a *machine_test.null is written as nil": imageOf(&null{}),
		"a *error: a pointer to nil":             imageOf(new(error)),
		"a *interface {}: a pointer to nil":      imageOf(new(any)),
		"a []int: an interface forgets":          imageOf(new(any([]int(nil)))),
		"regexp.Regexp: an interface forgets":    imageOf[any](regexp.MustCompile("")),
		"url.URL: an interface forgets":          imageOf[fmt.Stringer](&url.URL{}),
	} {
		assert.ErrorContains(t, image(io.Discard), says)
	}
}

// Commit a1624d54 has written this image, also if Set pointed to an empty URL.
func TestOnlyAPointerToAnEmptyValueHasNewBytes(t *testing.T) {
	inFormat1(t)
	type links struct {
		Set   *url.URL
		Plain url.URL
	}
	const image = "\x00\x01\x01\xa1k\x82\xa3Set\xc0\xa5Plain\xc0"
	restored := map[string]links{}
	require.NoError(t, machine.RestoreMap(restored, strings.NewReader(image)))
	assert.Equal(t, map[string]links{"k": {}}, restored)
	assert.Equal(t, image, written(t, imageOf(links{})).String())
	assert.Equal(t, strings.Replace(image, "\xc0", "\xc4\x00", 1),
		written(t, imageOf(links{Set: &url.URL{}})).String())
}

package machine_test

import (
	"io"
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine"
)

type (
	Meta struct {
		Version int
		Owner   string
	}
	Release struct{ Version int }
	service struct {
		Meta
		Version int
	}
	// Labels has a field of its own name.
	Labels struct {
		Count  int
		Labels map[string]int
	}
	Optional struct {
		Note string `msgpack:",omitempty"`
	}
	Endless struct{ *Endless }
)

func TestAFieldThatWouldBeLostFailsTheImage(t *testing.T) {
	inFormat1(t)
	type twice struct {
		First  int `msgpack:"n"`
		Second int `msgpack:"n"`
	}
	type inlined struct {
		Version int
		Meta    `msgpack:",inline"`
	}
	type aliased struct {
		Old int
		New int `msgpack:"new,alias:Old"`
	}
	type omitting struct {
		Host netip.Addr `msgpack:",omitempty"`
	}
	type interning struct {
		Text string `msgpack:",intern"`
	}
	shadowed := service{Meta{Version: 10}, 7}
	for says, image := range map[string]machine.Image{
		`Meta.Version, a int: it would not come back, because another field of machine_test.service has ` +
			"its name \"Version\": give this field another name by a tag such as `msgpack:\"MetaVersion\"` " +
			"(in a copy of machine_test.Meta": imageOf(shadowed),
		"store machine_test.Meta.Version":          imageOf(map[time.Time][]*service{{}: {&shadowed}}),
		"of machine_test.service has its name":     imageOf(map[service]bool{shadowed: true}),
		"twice.First, a int":                       imageOf(twice{1, 2}),
		"of machine_test.inlined has its name":     imageOf(inlined{1, Meta{Version: 2}}),
		"aliased.Old, a int":                       imageOf(aliased{1, 2}),
		"Host, a netip.Addr: the option omitempty": imageOf(omitting{netip.IPv6Loopback()}),
		"Text, a string: its option intern":        imageOf(struct{ P *interning }{&interning{"text"}}),
		"in place of a pointer":                    imageOf(struct{ *Optional }{&Optional{}}),
		"a pointer to nil":                         imageOf(new([]int)),
		"it embeds itself":                         imageOf(Endless{}),
	} {
		assert.ErrorContains(t, image(io.Discard), says)
	}
}

func TestRepeatedNamesThatLoseNothingKeepTheirImages(t *testing.T) {
	type outerFirst struct {
		Version int
		Meta
	}
	type both struct {
		Meta
		Release
	}
	type Deep struct{ Leaves map[string]int }
	type Middle struct{ Deep }
	type Near struct{ Leaves map[string]int }
	type depths struct {
		Middle
		Near
	}
	comesBack(t, service{Meta{Owner: "ada"}, 7})
	comesBack(t, outerFirst{1, Meta{2, "ada"}})
	comesBack(t, both{Meta{1, "ada"}, Release{2}})
	comesBack(t, struct{ Labels }{Labels{1, map[string]int{"a": 2}}})
	comesBack(t, depths{Middle{Deep{map[string]int{"a": 1}}}, Near{map[string]int{"b": 2}}})
	comesBack(t, struct{ P *Endless }{})
}

// Commit 2528be8a has written this image of service{Meta{10, "ada"}, 7}, and restored it without the 10.
func TestTheAdvisedTagKeepsAReleasedImage(t *testing.T) {
	type Meta struct {
		Version int `msgpack:"MetaVersion"`
		Owner   string
	}
	type mended struct {
		Meta
		Version int
	}
	const image = "\x00\x01\x01\xa1k\x83\xa7Version\x0a\xa5Owner\xa3ada\xa7Version\x07"
	restored := map[string]mended{}
	require.NoError(t, machine.RestoreMap(restored, strings.NewReader(image)))
	assert.Equal(t, mended{Meta{Owner: "ada"}, 7}, restored["k"])
	comesBack(t, mended{Meta{10, "ada"}, 7})
}

func TestAStructWithoutNamesHasOneImage(t *testing.T) {
	type row struct {
		_msgpack struct{} `msgpack:",as_array"` //nolint:unused // The library reads its tag.
		Cells    map[int]bool
	}
	value := row{Cells: map[int]bool{}}
	for i := range 30 {
		value.Cells[i] = true
	}
	assert.Equal(t, written(t, imageOf(value)), written(t, imageOf(value)))
	comesBack(t, value)
}

// Commit 2528be8a has written this image of three versions. It has Release as one value, because Meta has
// taken the name. A second tag in place of noinline would lose that 2.
func TestTheAdviceKeepsTheFormOfASecondEmbeddedStruct(t *testing.T) {
	inFormat1(t)
	type three struct {
		Meta
		Release
		Version int
	}
	require.ErrorContains(t, imageOf(three{Meta{Version: 1}, Release{2}, 3})(io.Discard),
		"add the option noinline to the tag of machine_test.three.Release,")
	require.NotContains(t, imageOf(service{Meta: Meta{Version: 1}})(io.Discard).Error(), "noinline")

	type Meta struct {
		Version int `msgpack:"MetaVersion"`
		Owner   string
	}
	type mended struct {
		Meta
		Release `msgpack:",noinline"`
		Version int
	}
	const image = "\x00\x01\x01\xa1k\x84\xa7Version\x01\xa5Owner\xa0" +
		"\xa7Release\x81\xa7Version\x02\xa7Version\x03"
	restored := map[string]mended{}
	require.NoError(t, machine.RestoreMap(restored, strings.NewReader(image)))
	assert.Equal(t, mended{Meta{}, Release{2}, 3}, restored["k"])
	comesBack(t, mended{Meta{Version: 1}, Release{2}, 3})
}

// bits has its methods on the pointer, which the library calls also for a nil slice.
type bits []byte

func (b *bits) MarshalBinary() ([]byte, error) { return append([]byte{0}, *b...), nil }
func (b *bits) UnmarshalBinary(p []byte) error { *b = append(bits(nil), p[1:]...); return nil }

func TestOddValuesThatComeBackAreNotRefused(t *testing.T) {
	type compared struct {
		Keys map[*int]int
		Any  any `msgpack:",omitempty"`
	}
	comesBack(t, new(bits))
	assert.NoError(t, imageOf(compared{map[*int]int{new(1): 1, new(1): 2}, []any{}})(io.Discard))
}

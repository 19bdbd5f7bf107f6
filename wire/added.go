package wire

import (
	"fmt"
	"reflect"
)

// Tag is the number that stands for a type in the encoding.
type Tag uint16

// FirstAdded is the lowest tag of an added type. Those below it are positions in the list of New.
const FirstAdded Tag = 1024

// Added stands in the list of New for a type that earlier builds do not know. It has a tag of its own, takes
// no position, and is not part of the Fingerprint.
type Added struct {
	// Tag is at least FirstAdded.
	Tag Tag
	// Type is the zero value of the struct.
	Type any
}

// Tagged is a type that is Added in every list, with the tag that it returns. The method's signature needs no
// import, so that a protocol package can have it.
type Tagged interface{ WireTag() uint16 }

// added says whether an element of the list of New is an added type.
func added(v any) (Added, bool) {
	if tagged, ok := v.(Tagged); ok && reflect.TypeOf(v).Kind() == reflect.Struct {
		return Added{Tag(tagged.WireTag()), v}, true
	}
	a, ok := v.(Added)
	return a, ok
}

// add gives an added type its tag.
func (c *Codec) add(a Added) error {
	p, err := c.enter(a.Type, uint64(a.Tag))
	switch {
	case err != nil:
		return err
	case a.Tag < FirstAdded:
		return &TypeError{
			Type:   p.layout.name,
			Reason: fmt.Sprintf("its tag is %d: choose one from %d on", a.Tag, FirstAdded),
		}
	case c.added[a.Tag] != nil:
		return &TypeError{Type: p.layout.name, Reason: fmt.Sprintf(
			"its tag %d is that of %s: choose another one", a.Tag, c.added[a.Tag].layout.name)}
	}
	c.added[a.Tag] = p
	return nil
}

// Added returns a fingerprint of each added type, by tag. It covers the type's name and fields.
func (c *Codec) Added() map[Tag]string {
	all := make(map[Tag]string, len(c.added))
	for tag, p := range c.added {
		all[tag] = fingerprint(p.String())
	}
	return all
}

// Tag returns the tag of v's type, and whether the codec has that type.
func (c *Codec) Tag(v any) (tag Tag, known bool) {
	n, known := c.tags[reflect.TypeOf(v)]
	return Tag(n), known
}

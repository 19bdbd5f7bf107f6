package machine_test

import (
	"fmt"
	"hash/fnv"
	"io"
	"math/big"
	"net/netip"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/vmihailenco/msgpack/v5"

	"paxon/machine"
)

// omitted has its value under the option omitempty.
type omitted[V any] struct {
	V V `msgpack:",omitempty"`
}

func omitting[V any](v V) machine.Image { return imageOf(omitted[V]{v}) }

// Decimal has many zeros, as 0.00 is Decimal{0, 2}.
type Decimal struct{ digits, places int }

func (d Decimal) IsZero() bool { return d.digits == 0 }

func (d Decimal) Equal(o Decimal) bool { return d == o || d.IsZero() && o.IsZero() }

func (d Decimal) MarshalText() ([]byte, error) { return fmt.Append(nil, d.digits, d.places), nil }

func (d *Decimal) UnmarshalText(b []byte) error {
	_, err := fmt.Sscan(string(b), &d.digits, &d.places)
	return err
}

// Ratio is a plain struct that looks empty for each denominator. The types that embed it add an Equal.
type Ratio struct{ Above, Below int }

func (r Ratio) IsZero() bool { return r.Above == 0 }

type (
	byPointer   struct{ Ratio }
	ByInterface struct{ Ratio }
	byBoxed     struct{ Ratio }
	dividing    struct{ Ratio }
)

func (r *byPointer) Equal(o *byPointer) bool { return o == nil || r.Above == o.Above }
func (r *byBoxed) Equal(o any) bool          { return r.Above == o.(*byBoxed).Above }
func (r dividing) Equal(o dividing) bool     { return r.Above/r.Below == o.Above/o.Below }

func (r ByInterface) Equal(o interface{ IsZero() bool }) bool { return r.IsZero() && o.IsZero() }

// registered has no methods for encoding. Its test registers functions with the library.
type registered struct{ digits, places int }

func (r registered) Equal(o registered) bool { return r == o || r.digits == 0 && o.digits == 0 }

// charged is written by the methods of its embedded type, which omit the fee.
type charged struct {
	Decimal
	Fee Decimal
}

func TestAValueHasComeBackIfItsEqualSaysSo(t *testing.T) {
	inFormat1(t)
	type wrapped struct{ Decimal }
	type stamp struct{ time.Time }
	msgpack.Register(registered{}, func(e *msgpack.Encoder, _ reflect.Value) error { return e.EncodeInt(0) },
		func(d *msgpack.Decoder, _ reflect.Value) error { return d.Skip() })
	zero, none := Decimal{0, 2}, Ratio{0, 5}
	for name, image := range map[string]machine.Image{
		"a value":                 omitting(zero),
		"pointers":                omitting(byPointer{none}),
		"an interface":            omitting(ByInterface{none}),
		"a pointer in interfaces": omitting(byBoxed{none}),
		"an embedded value":       omitting(wrapped{zero}),
		"an embedded time":        omitting(stamp{time.Time{}.In(time.FixedZone("", 3600))}),
		"a nested value":          imageOf(map[int][]*omitted[Decimal]{1: {{zero}}}),
		"a registered type":       imageOf(registered{0, 2}),
		"beside embedded methods": imageOf(charged{Decimal{1, 0}, zero}),
	} {
		assert.NoError(t, image(io.Discard), name)
	}
	digest, released := fnv.New64(), fnv.New64()
	assert.NoError(t, omitting(zero)(digest))
	_, _ = io.WriteString(released, "\x00\x01\x01\xa1k\x80")
	assert.Equal(t, released.Sum64(), digest.Sum64(), "as 2528be8a hashes it")
}

// money looks empty in each currency.
type money struct {
	Cents    int
	Currency string
}

func (m money) IsZero() bool       { return m.Cents == 0 }
func (m money) Equal(o money) bool { return m == o }

// host has an Equal that only tells whether two values are about one host.
type host struct {
	Name    string
	Address netip.Addr `msgpack:",omitempty"`
}

func (h host) Equal(o host) bool { return h.Name == o.Name }

func TestAnEqualHidesNoLoss(t *testing.T) {
	inFormat1(t)
	type promoted struct {
		ByInterface
		Currency string
	}
	for name, image := range map[string]machine.Image{
		"an address":              omitting(netip.IPv6Loopback()),
		"a big number":            omitting(*big.NewInt(7)),
		"false in an interface":   omitting[any](false),
		"a pointer to zero":       omitting(&Decimal{0, 2}),
		"an Equal that takes nil": omitting(&byPointer{}),
		"a currency":              omitting(money{0, "EUR"}),
		"a promoted Equal":        omitting(promoted{Currency: "EUR"}),
		"an Equal that panics":    omitting(dividing{Ratio{0, 5}}),
		"no Equal":                omitting(Ratio{0, 5}),
		"an Equal of identities":  imageOf(host{"a", netip.IPv6Loopback()}),
	} {
		assert.ErrorContains(t, image(io.Discard), "omitempty drops a value that is not zero", name)
	}
}

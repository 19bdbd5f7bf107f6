package untyped_test

import (
	"crypto/sha256"
	"fmt"
	"io"
	"math/big"
	"net"
	"net/netip"
	"testing"
	"time"
	"uuid"

	"github.com/stretchr/testify/assert"

	"paxon/machine/internal/imaging"
)

// inEachPlace writes some values in a map, and in the map, the slice and the field of a struct.
func inEachPlace[V any](t *testing.T, values ...V) string {
	t.Helper()
	m, hash := map[string]V{}, sha256.New()
	for i, v := range values {
		m[fmt.Sprint("key", i)] = v
	}
	for _, image := range []func(io.Writer) error{
		imaging.OfMap(m), imaging.OfStruct(&in[map[string]V]{m}),
		imaging.OfStruct(&in[[]V]{values}), imaging.OfStruct(&in[V]{values[0]}),
	} {
		_, _ = written(t, image).WriteTo(hash)
	}
	return fmt.Sprintf("%.8x", hash.Sum(nil))
}

// Commit c6768a04 has written the bytes with these hashes. During an upgrade, replicas compare all of them:
// in a Byzantine variant, and in a digest that is taken behind a buffer.
func TestOrdinaryStatesKeepTheirWholeBytes(t *testing.T) {
	type file struct {
		Data    []byte
		Changed time.Time
		Keep    time.Duration
	}
	type address struct {
		Street, Floor string `msgpack:",omitempty"`
	}
	type order struct{ Billing, Shipping address }
	type account struct {
		Limit    *int
		Balances map[string]int
		Flags    []bool
		Nested   in[map[int]int]
	}
	type coded struct {
		Host  netip.Addr
		IP    net.IP
		ID    uuid.UUID
		Sum   *big.Int
		Phase phase
	}
	utc, zoned := time.Unix(5, 1).UTC(), time.Unix(5, 0).In(time.FixedZone("CET", 3600))
	zeros := account{new(0), map[string]int{"a": 0}, []bool{false, false}, in[map[int]int]{map[int]int{}}}
	used := coded{netip.IPv6Loopback(), net.IPv4(10, 0, 0, 1), uuid.UUID{1}, big.NewInt(7), 1}
	is := func(released, hash string) {
		t.Helper()
		assert.Equal(t, released, hash)
	}
	is("e0f064caa212ce95", inEachPlace(t, []byte("a"), nil, []byte{0}))
	is("dcdb2191f2e67263", inEachPlace(t, [4]byte{}, [4]byte{1}))
	is("bfc85a2e47c26052", inEachPlace(t, file{}, file{[]byte("a"), utc, time.Second}))
	is("8a3a6d2541b037d4", inEachPlace(t, &file{[]byte("a"), zoned, 0}, nil, &file{Changed: zoned}))
	is("56c317b87cb249a6", inEachPlace(t, zoned, utc, time.Time{}))
	is("bd713cbc9dc7b820", inEachPlace(t, map[string][]time.Time{"a": {zoned}}))
	is("266dd5ccb58c26ca", inEachPlace(t, order{address{"a", "1"}, address{Street: "b"}}))
	is("ae8e7914d1ac8a31", inEachPlace(t, order{}))
	is("b37fcf07164dee2f", inEachPlace(t, zeros, account{}))
	is("aed992e44df3910a", inEachPlace(t, used, coded{}))
}

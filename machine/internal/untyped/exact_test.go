package untyped_test

import (
	"bytes"
	"crypto/sha256"
	"crypto/sha3"
	"crypto/x509"
	"errors"
	"fmt"
	"hash"
	"hash/fnv"
	"io"
	"log/slog"
	"math/big"
	"math/rand/v2"
	"net"
	"net/netip"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"
	"uuid"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/machine/internal/imaging"
)

func must[V any](v V, err error) V {
	if err != nil {
		panic(err)
	}
	return v
}

// looksTheSame passes values through each place of an image. Look shows all that a program can see of one.
func looksTheSame[V any](t *testing.T, look func(*V) any, values ...*V) {
	t.Helper()
	type places struct {
		Field   V
		Pointer *V          `msgpack:",immutable"`
		Table   map[int]V   `msgpack:",immutable"`
		Nested  []map[int]V `msgpack:",immutable"`
	}
	for _, v := range values {
		m := map[int]V{1: *v}
		state := places{*v, v, m, []map[int]V{m}}
		back, err := readAs[places](t, state)
		require.NoError(t, err)
		entries, err := changed[V](t, *v)
		require.NoError(t, err)
		assert.Equal(t, written(t, imaging.OfStruct(&state)), written(t, imaging.OfStruct(&back)))
		for _, is := range []V{back.Field, *back.Pointer, back.Table[1], back.Nested[0][1], entries[0]} {
			assert.Equal(t, look(new(*v)), look(&is))
		}
	}
}

func staysEqual[V any](t *testing.T, values ...V) {
	t.Helper()
	looksTheSame(t, func(v *V) any { return *v }, new(V))
	for _, v := range values {
		looksTheSame(t, func(v *V) any { return *v }, &v)
	}
}

func balance() *big.Float {
	return new(big.Float).SetPrec(200).SetMode(big.ToZero).Quo(big.NewFloat(1e24), big.NewFloat(7))
}

// These are all exported types of Go 1.27 with UnmarshalBinary or UnmarshalText, and one of the hashes.
func TestEachStandardTypeComesBackEqualOrIsRefused(t *testing.T) {
	_, pool, err := net.ParseCIDR("10.1.0.0/16")
	require.NoError(t, err)
	staysEqual(t, pool.IP, pool.IP.To16(), net.IPv6loopback)
	staysEqual(t, *pool)
	staysEqual(t, struct{ net.IP }{pool.IP})
	staysEqual(t, netip.MustParseAddr("10.0.0.1"), netip.MustParseAddr("::ffff:10.0.0.1"),
		netip.MustParseAddr("fe80::1%eth0"))
	staysEqual(t, netip.MustParseAddrPort("192.168.10.11:8080"))
	staysEqual(t, netip.MustParsePrefix("10.1.2.3/16"))
	staysEqual(t, *must(url.Parse("https://ann:pw@host/ü b?q#ü")), url.URL{Host: "host", Path: "relative"})
	staysEqual(t, time.Unix(5, 1).UTC(), time.Unix(5, 0).In(time.FixedZone("LMT", 3208)))
	staysEqual(t, slog.LevelWarn+1, slog.Level(-100))
	staysEqual(t, uuid.UUID{1, 2, 3})
	staysEqual(t, *rand.NewPCG(1, 2))
	looksTheSame(t, func(v *x509.OID) any { return v.String() }, new(must(x509.ParseOID("1.2.840"))))
	looksTheSame(t, func(v *big.Int) any { return v.String() }, new(big.Int), big.NewInt(-7))
	looksTheSame(t, func(v *big.Rat) any { return v.String() }, new(big.Rat), big.NewRat(-1, 3))
	looksTheSame(t, func(v *big.Float) any { return fmt.Sprint(v.Text('p', 0), v.Prec(), v.Mode(), v.Acc()) },
		new(big.Float), balance(), big.NewFloat(0.1), new(big.Float).SetInf(true))
	looksTheSame(t, func(v *regexp.Regexp) any { return v.FindString("ab") }, regexp.MustCompile("a|ab"))
	looksTheSame(t, func(v *sha3.SHA3) any { return v.Sum(nil) }, sha3.New256())
	random := rand.NewChaCha8([32]byte{1})
	must(random.Read(make([]byte, 3)))
	looksTheSame(t, func(v *rand.ChaCha8) any { return v.Uint64() }, random)
	level := &slog.LevelVar{}
	level.Set(slog.LevelError)
	comesBack(t, in[*slog.LevelVar]{level})

	isRefused(t, in[*regexp.Regexp]{regexp.MustCompilePOSIX("a|ab")}, "].V, a regexp.Regexp", "longest match")
	isRefused(t, in[*sha3.SHAKE]{sha3.NewSHAKE128()}, "].V, a sha3.SHAKE")
	isRefused(t, in[hash.Hash]{sha256.New()}, "].V, a ")
}

// celsius has a text for people.
type celsius float64

func (c celsius) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%.1f", float64(c)), nil }

func (c *celsius) UnmarshalText(b []byte) error {
	_, err := fmt.Sscan(string(b), (*float64)(c))
	return err
}

func TestAnAmendmentKeepsItsMomentAndItsType(t *testing.T) {
	staysEqual(t, celsius(20.25))
	comesBack(t, in[[]net.IP]{[]net.IP{{10, 0, 0, 1}, net.IPv4(10, 0, 0, 2), {10, 0, 0, 3}, nil}})
	sum := balance()
	image := imaging.OfMap(map[int]*big.Float{1: sum})
	sum.Add(sum, sum)
	back := map[int]*big.Float{}
	require.NoError(t, imaging.RestoreMap(back, written(t, image)))
	assert.Zero(t, balance().Cmp(back[1]))
	opensAs(t, in[net.IP]{net.IP{10, 1, 0, 0}}, in[string]{"10.1.0.0"})
	opensAs(t, in[celsius]{20.25}, in[*big.Rat]{big.NewRat(202, 10)})
}

// mail is read in lower case, and only with its sign.
type mail string

func (m mail) MarshalText() ([]byte, error) { return []byte(m), nil }

func (m *mail) UnmarshalText(b []byte) error {
	if !bytes.Contains(b, []byte("@")) {
		return errors.New("no address")
	}
	*m = mail(bytes.ToLower(b))
	return nil
}

func TestAnAmendedTypeIsStillTriedOut(t *testing.T) {
	comesBack(t, in[[]mail]{[]mail{"Ann@a", "bob@b"}})
	isRefused(t, in[[]mail]{[]mail{"Ann@a", "nobody"}}, "].V, a untyped_test.mail", "no address")
	assert.Contains(t, written(t, imaging.OfMap(map[int]mail{1: "Ann@a"})).String(), "\x01\xc4\x05ann@a")
}

// decimal is written as the usual types for money are. Its zero comes back with a pointer to 0.
type decimal struct{ digits *big.Int }

func (d decimal) MarshalBinary() ([]byte, error)  { return d.GobEncode() }
func (d *decimal) UnmarshalBinary(b []byte) error { return d.GobDecode(b) }

func (d decimal) GobEncode() ([]byte, error) {
	digits, err := d.digits.GobEncode()
	return append([]byte{0}, digits...), err
}

func (d *decimal) GobDecode(b []byte) error {
	d.digits = new(big.Int)
	return d.digits.GobDecode(b[1:])
}

// Commit c6768a04 has written this image.
func TestAnAmendmentThatChangesNothingIsLeftOut(t *testing.T) {
	image := written(t, imaging.OfMap(map[int]decimal{1: {}}))
	assert.Equal(t, "\x00\x01\x01\x01\xc4\x01\x00", image.String())
}

// Commit c6768a04 writes and hashes these entries.
func TestAmendmentsStayOutsideTheDigest(t *testing.T) {
	const head, address = "\x00\x01\x01", "\x01\xc4\x0810.1.0.0"
	const zones = "\x00\x00\x00\x00\x00\x00\x00\x0d\x01\x00\x93\xa0\xc0\x91\x93\xa3==\x04\xc0\xc0"
	hashes := func(image func(io.Writer) error, entry string) {
		released := fnv.New64()
		_, _ = io.WriteString(released, head+entry)
		assert.Equal(t, released.Sum64(), digestOf(t, image))
		assert.Contains(t, written(t, image).String(), entry)
	}
	short := imaging.OfMap(map[int]net.IP{1: {10, 1, 0, 0}})
	hashes(short, address)
	hashes(imaging.OfMap(map[int]*big.Float{1: balance()}), "\x01\xc4\x191.4285714285714285475e+23")
	assert.Equal(t, "\x00\xcd\x00\x01\x01"+address+zones, written(t, short).String())
	long := imaging.OfMap(map[int]net.IP{1: net.IPv4(10, 1, 0, 0)})
	assert.Equal(t, head+address, written(t, long).String())
	numbers := written(t, imaging.OfMap(map[int]struct {
		Rat big.Rat
		Int big.Int
	}{1: {}, 2: {*big.NewRat(2, 1), *big.NewInt(2)}}))
	assert.True(t, strings.HasPrefix(numbers.String(), "\x00\x01\x02"), "exact texts need no amendments")
}

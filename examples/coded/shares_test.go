package coded

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestAnyNeededSharesGiveTheValue(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, needed := range []int{2, 3, 4, 7, 40} {
		for size := range 2*needed + 2 {
			v := make(register.Value, size)
			for i := range v {
				v[i] = byte(random.Uint32())
			}
			var shares []share
			for _, i := range random.Perm(mostProcesses)[:needed] {
				x := byte(i + 1)
				s, intact := parseShare(split(v, needed, x).bytes(), needed, x)
				require.True(t, intact)
				require.Len(t, s.points, (size+needed-1)/needed)
				shares = append(shares, s)
			}
			require.Equal(t, v, join(shares), "%d shares of %d bytes", needed, size)
		}
	}
}

func TestInverse(t *testing.T) {
	for a := 1; a <= math.MaxUint8; a++ {
		require.EqualValues(t, 1, times(byte(a), inverse(byte(a))), a)
	}
}

func TestDamagedShares(t *testing.T) {
	s := split(register.Value("a value"), 2, 3)
	refused := func(b register.Value, needed int, x byte) {
		t.Helper()
		_, intact := parseShare(b, needed, x)
		require.False(t, intact, "%x", []byte(b))
	}
	whole := s.bytes()
	for i := range whole {
		refused(whole[:i], 2, 3)
		flipped := slices.Clone(whole)
		flipped[i] ^= 1
		refused(flipped, 2, 3)
	}
	refused(whole, 2, 4)
	refused(whole, 3, 3)
	for _, s.of.size = range []uint64{0, 6, 9, math.MaxUint64} { // Each has the right checksum.
		refused(s.bytes(), 2, 3)
	}
}

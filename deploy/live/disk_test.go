package live

import (
	"bytes"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// sectors is the content of a disk, by offset. A missing sector has zeros. No sector is changed in place.
type sectors map[int64][]byte

type sectorWrite struct {
	at   int64
	data []byte
}

// disk has a volatile cache. It takes only whole sectors.
type disk struct {
	sectorBytes int
	durable     sectors
	cached      sectors       // What was written since the last flush.
	writes      []sectorWrite // The same, with each version.
	// joined has the offsets of sectors that no cut tears from the sector written before them.
	joined []int64
}

func newDisk(sectorBytes int, content sectors) *disk {
	return &disk{sectorBytes: sectorBytes, durable: maps.Clone(content), cached: sectors{}}
}

func (d *disk) read(at int64, n int) []byte {
	data := make([]byte, n)
	for i := 0; i < n; i += d.sectorBytes {
		sector, ok := d.cached[at+int64(i)]
		if !ok {
			sector = d.durable[at+int64(i)]
		}
		copy(data[i:], sector)
	}
	return data
}

func (d *disk) write(at int64, data []byte) {
	for data = bytes.Clone(data); len(data) > 0; data = data[d.sectorBytes:] {
		d.cached[at] = data[:d.sectorBytes]
		d.writes = append(d.writes, sectorWrite{at, d.cached[at]})
		at += int64(d.sectorBytes)
	}
}

func (d *disk) flush() {
	maps.Copy(d.durable, d.cached)
	d.cached, d.writes = sectors{}, nil
}

// afterCut is what a power cut leaves: all that was flushed, and each later write of a sector by chance.
func (d *disk) afterCut(random *rand.Rand, chance float64) sectors {
	left := maps.Clone(d.durable)
	survives := false
	for _, w := range d.writes {
		if !slices.Contains(d.joined, w.at) {
			survives = random.Float64() < chance
		}
		if survives {
			left[w.at] = w.data
		}
	}
	return left
}

func TestACutDoesNotTearJoinedSectors(t *testing.T) {
	d := newDisk(1, sectors{})
	d.joined = []int64{1}
	d.write(0, []byte("ab"))
	random, seen := rand.New(rand.NewPCG(1, 1)), map[string]bool{}
	for range 50 {
		seen[string(newDisk(1, d.afterCut(random, 0.5)).read(0, 2))] = true
	}
	require.Equal(t, map[string]bool{"ab": true, "\x00\x00": true}, seen)
}

func TestACutKeepsWhatWasFlushedAndTearsTheRest(t *testing.T) {
	d := newDisk(2, sectors{})
	d.write(0, []byte("aabb"))
	d.flush()
	d.write(2, []byte("ccdd"))
	d.write(2, []byte("ee"))
	require.Equal(t, "aaeedd\x00\x00", string(d.read(0, 8)))

	random, seen := rand.New(rand.NewPCG(1, 1)), map[string]bool{}
	for range 200 {
		seen[string(newDisk(2, d.afterCut(random, 0.5)).read(0, 6))] = true
	}
	require.Equal(t, map[string]bool{
		"aabb\x00\x00": true, "aacc\x00\x00": true, "aaee\x00\x00": true,
		"aabbdd": true, "aaccdd": true, "aaeedd": true,
	}, seen)
}

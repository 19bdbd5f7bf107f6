package machine_test

import (
	"bytes"
	"fmt"
	"io"
	"testing"
	"time"

	"paxon/machine"
)

// BenchmarkMapImage measures the pause in which commands wait, a whole snapshot, and its restore.
func BenchmarkMapImage(b *testing.B) {
	type customer struct {
		Name           string
		Balance, Limit int
		Since          time.Time
		Orders         []int32
	}
	b.Run("100000-structs", func(b *testing.B) {
		benchmarkImage(b, 100_000, func(i int) customer {
			return customer{fmt.Sprint("customer ", i), i, 1000, time.Unix(int64(i), 0).UTC(), []int32{1, 2}}
		})
	})
	b.Run("100000-zoned-times", func(b *testing.B) {
		zone := time.FixedZone("", 7200)
		benchmarkImage(b, 100_000, func(i int) customer {
			return customer{Since: time.Unix(int64(i), 0).In(zone)}
		})
	})
	b.Run("100MB-of-bytes", func(b *testing.B) {
		benchmarkImage(b, 25_000, func(i int) []byte { return bytes.Repeat([]byte{byte(i)}, 4000) })
	})
}

func benchmarkImage[V any](b *testing.B, entries int, value func(i int) V) {
	b.Helper()
	m := map[string]V{}
	for i := range entries {
		m[fmt.Sprint(i)] = value(i)
	}
	var image bytes.Buffer
	if err := machine.MapImage(m)(&image); err != nil {
		b.Fatal(err)
	}
	measure := func(name string, step func() error) {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if err := step(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
	measure("pause", func() error {
		machine.MapImage(m)
		return nil
	})
	measure("snapshot", func() error { return machine.MapImage(m)(io.Discard) })
	measure("restore", func() error {
		return machine.RestoreMap(map[string]V{}, bytes.NewReader(image.Bytes()))
	})
}

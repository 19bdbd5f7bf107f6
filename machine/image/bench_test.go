package image

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
)

// BenchmarkBesideALog writes and removes b.N MiB, as an image and as a plain file. It reports how long the
// fsyncs of a log on the same disk take meanwhile, and for 2 s more.
func BenchmarkBesideALog(b *testing.B) {
	for _, kind := range []string{"image", "plain"} {
		b.Run(kind, func(b *testing.B) {
			s := openAt(b, vfs.Default, b.TempDir(), 0)
			body := func(w io.Writer) (err error) {
				for i := 0; i < b.N && err == nil; i++ {
					_, err = w.Write(large[:contentBytes])
				}
				return err
			}
			b.SetBytes(contentBytes)
			done := make(chan error, 1)
			go func() {
				var err error
				if kind == "image" {
					_, written := s.WriteImage(7, nil, body)
					_, replaced := s.WriteImage(7, nil, writing(nil))
					err = errors.Join(written, replaced)
				} else {
					err = errors.Join(durable.ReplaceBy(s.fs, s.path(kind), body), s.fs.Remove(s.path(kind)))
				}
				b.StopTimer()
				time.AfterFunc(2*time.Second, func() { done <- err })
			}()
			waits := forceUntil(b, done)
			b.ReportMetric(1e3*waits[len(waits)*99/100].Seconds(), "p99-ms")
			b.ReportMetric(1e3*waits[len(waits)-1].Seconds(), "max-ms")
		})
	}
}

// forceUntil overwrites and forces a page again and again. It returns the times, sorted.
func forceUntil(b *testing.B, done <-chan error) (waits []time.Duration) {
	b.Helper()
	log, err := vfs.Default.OpenReadWrite(filepath.Join(b.TempDir(), "log"), vfs.WriteCategoryUnspecified)
	require.NoError(b, err)
	defer log.Close()
	for page := make([]byte, os.Getpagesize()); len(done) == 0; {
		begun := time.Now()
		_, err := log.WriteAt(page, 0)
		require.NoError(b, errors.Join(err, log.SyncData()))
		waits = append(waits, time.Since(begun))
	}
	require.NoError(b, <-done)
	slices.Sort(waits)
	return waits
}

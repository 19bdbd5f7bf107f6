package clientcmd

import (
	"bytes"
	"io"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALineThatNoProcessAcceptsIsNotReadWhole(t *testing.T) {
	long := strings.Repeat("x", longestLine)
	in := strings.NewReader(long + "\n" + long + long)
	var sizes []int
	var last error
	for lines, err := range linesOf(t.Context(), in) {
		sizes, last = append(sizes, len(bytes.Join(lines, nil))), err
	}
	assert.Equal(t, []int{longestLine, 0}, sizes)
	assert.ErrorContains(t, last, "a line of more than 16 MiB")
	assert.Greater(t, in.Len(), longestLine/2)
}

// A pipe gives 64 KiB at a time, which is only a few long lines.
func TestLinesThatArriveDuringABatchShareTheNext(t *testing.T) {
	for _, size := range []int{1, 5000, 100_000} {
		most := min(batchLines, batchBytes/size)
		synctest.Test(t, func(t *testing.T) {
			text := strings.Repeat(strings.Repeat("x", size)+"\n", 4*most)
			in, out := io.Pipe()
			go func() {
				for part := range slices.Chunk([]byte(text), 64<<10) {
					_, _ = out.Write(part) // An error shows as missing lines.
				}
				_ = out.Close()
			}()
			var came strings.Builder
			batches := 0
			for lines, err := range linesOf(t.Context(), in) {
				require.NoError(t, err)
				require.LessOrEqual(t, len(lines), most)
				came.Write(bytes.Join(lines, []byte("\n")))
				came.WriteByte('\n')
				batches++
				synctest.Wait() // The batch is being sent.
			}
			require.LessOrEqual(t, batches, 6, "lines of %d bytes", size)
			require.Equal(t, text, came.String())
		})
	}
}

func TestALoneLineWaitsForNoOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		in, out := io.Pipe()
		go func() { _, _ = io.WriteString(out, "whole\nhalf") }()
		var came []string
		for lines, err := range linesOf(t.Context(), in) {
			require.NoError(t, err)
			came = append(came, string(bytes.Join(lines, nil)))
			require.NoError(t, out.Close())
		}
		require.Equal(t, []string{"whole", "half"}, came)
	})
}

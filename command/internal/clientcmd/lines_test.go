package clientcmd

import (
	"bytes"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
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

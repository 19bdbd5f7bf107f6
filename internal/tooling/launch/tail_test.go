package launch

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

type full struct{}

func (full) Write([]byte) (int, error) { return 0, errors.New("no space left on device") }

func TestTailKeepsTheEnd(t *testing.T) {
	var file bytes.Buffer
	s := &Tail{File: &file}
	_, err := s.Write([]byte("first\n"))
	require.NoError(t, err)
	long := strings.Repeat("x", 3*TailBytes) + "the reason\n"
	_, err = s.Write([]byte(long))
	require.NoError(t, err)
	require.Equal(t, "first\n"+long, file.String())
	require.Len(t, s.String(), TailBytes-1)
	require.True(t, strings.HasSuffix(s.String(), "xthe reason"))
}

func TestTailOnAFullDisk(t *testing.T) {
	s := &Tail{File: full{}}
	_, err := s.Write([]byte("the disk is full"))
	require.NoError(t, err, "the process would be told that its stderr is broken")
	require.Equal(t, "the disk is full", s.String())
}

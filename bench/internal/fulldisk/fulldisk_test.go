package fulldisk_test

import (
	"fmt"
	"io"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/bench/internal/fulldisk"
)

func TestATableNamesOnlyFlagsThatItTakes(t *testing.T) {
	full := fmt.Errorf("write: %w: remove full.json", syscall.ENOSPC)
	for _, err := range []error{full, fmt.Errorf("a row: %w", fulldisk.Explain(full))} {
		explained := fulldisk.ExplainFixed(err)
		require.EqualError(t, explained,
			"the disk is full: give a shorter --duration, or a --dir with more room")
		require.ErrorIs(t, explained, syscall.ENOSPC)
	}
}

func TestOtherErrorsStay(t *testing.T) {
	require.NoError(t, fulldisk.ExplainFixed(nil))
	require.Equal(t, io.EOF, fulldisk.ExplainFixed(io.EOF))
}

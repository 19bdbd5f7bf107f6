package budget

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestALastingShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := New(10)
		lasting, long := b.Share(10), b.Share(8)
		require.True(t, lasting.TryGrow(4))
		granted := make(chan bool, 1)
		go func() { granted <- long.Grow(t.Context(), 8) }()
		synctest.Wait()
		lasting.Shrink(3)
		synctest.Wait()
		assert.Empty(t, granted)
		lasting.Shrink(2)
		assert.True(t, <-granted)
		assert.Equal(t, 2, lasting.Held())
		assert.Zero(t, b.Free())
	})
}

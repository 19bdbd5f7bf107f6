package ordered_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
)

func TestAChangeWithoutALeaderIsNotCarriedOutLater(t *testing.T) {
	simulate(t, 0, func(c *cluster) {
		create := func(ctx context.Context, key string) error {
			_, _, err := c.at[3].Change(ctx, key, func(kv.Item) (kv.Item, any) {
				return kv.Item{Exists: true, Value: []byte("v")}, nil
			})
			return err
		}
		require.NoError(c.t, create(c.t.Context(), "before"))
		c.Isolate(3)
		<-time.After(6 * time.Second)
		ctx, cancel := context.WithTimeout(c.t.Context(), time.Second)
		defer cancel()
		require.ErrorIs(c.t, create(ctx, "late"), context.DeadlineExceeded)
		time.AfterFunc(time.Second, c.Heal)
		require.NoError(c.t, create(c.t.Context(), "patient"))
		late, err := c.at[3].Read(c.t.Context(), "late")
		require.NoError(c.t, err)
		require.False(c.t, late.Exists)
	})
}

package ordered_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// giveUp sends a blind write to a process that is cut off, and waits for its time-out.
func (c *cluster) giveUp(e kv.Transactor, key string) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), 2*time.Second)
	defer cancel()
	step := kv.StepOf(key, putting([]byte("late")))
	step.Blind = true
	_, err := e.BeginAll(ctx, []kv.Step{step})()
	require.ErrorIs(c.t, err, context.DeadlineExceeded)
}

// readAfterHealing returns the item at a key once p3 is back, and all its commands have ended.
func (c *cluster) readAfterHealing(key string) kv.Item {
	c.t.Helper()
	c.Heal()
	return mustChange(c.t, c.at[3], key, func(item kv.Item) (kv.Item, any) { return item, nil })
}

func TestALateWriteOverwritesNoLaterOne(t *testing.T) {
	for _, deletes := range []bool{false, true} {
		simulate(t, 0, func(c *cluster) {
			mustChange(c.t, c.at[3], "other", increment)
			c.Isolate(3)
			c.giveUp(c.at[3], "order")
			last := mustChange(c.t, c.at[1], "order", putting([]byte("shipped")))
			if deletes {
				remove := func(kv.Item) (kv.Item, any) { return kv.Item{}, nil }
				last = mustChange(c.t, c.at[1], "order", remove)
			}
			require.Equal(c.t, last, c.readAfterHealing("order"))
		})
	}
}

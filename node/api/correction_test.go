package api

import (
	"context"
	"errors"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/tob"
)

// The leader has got the first message when all links break. The correction is decided without that leader,
// which then returns and takes part in a further decision.
func TestACorrectionThroughTheSameProcessComesLast(t *testing.T) {
	for name, send := range map[string]func(n *node.Node, payload string, within time.Duration) error{
		"Broadcast": func(n *node.Node, payload string, within time.Duration) error {
			ctx, cancel := context.WithTimeout(context.Background(), within)
			defer cancel()
			_, err := n.Broadcast(ctx, []byte(payload))
			return err
		},
		"HTTP": func(n *node.Node, payload string, within time.Duration) error {
			w := do(n, http.MethodPost, "/v1/broadcast?timeout="+within.String(), payload)
			if w.Code != http.StatusOK {
				return errors.New(w.Body.String())
			}
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := nodetest.New(t, nodetest.Config{})
				c.AwaitDelivered(c.Broadcast(3, []byte("before")))
				leader := c.AwaitLeader()
				sender, other := leader%3+1, (leader+1)%3+1
				cuts := [][2]process.ID{{leader, sender}, {leader, other}, {sender, other}, {other, sender}}
				for _, cut := range cuts {
					c.Cut(cut[0], cut[1])
				}
				require.Error(t, send(c.Node(sender), "first", 5*time.Second))
				c.Kill(leader)
				c.Heal()
				require.NoError(t, send(c.Node(sender), "correction", time.Minute))
				c.Start(leader)
				c.Kill(other)
				c.Broadcast(leader, []byte("after"))

				var order []string
				for d, err := range c.Node(leader).Deliveries(t.Context(), tob.Position{}) {
					require.NoError(t, err)
					order = append(order, string(d.Payload))
					if string(d.Payload) == "after" {
						break
					}
				}
				require.Equal(t, []string{"before", "first", "correction", "after"}, order)
			})
		})
	}
}
